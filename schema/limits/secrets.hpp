#pragma once

#include <chrono>
#include <cstddef>

namespace parley::limits {

/// The keys of one key file. A node may hold as many again that have left the file too early.
inline constexpr size_t keys_per_file = 16;

/// A node reads its key files and the service token this often. It applies a file that was the same
/// twice, so it takes no half-written one.
inline constexpr std::chrono::milliseconds keys_read_every{250};

/// The tokens that stay valid beside the one in service.token. Beyond: `too_many`.
inline constexpr size_t earlier_service_tokens = 8;

/// While there are several keys of files, a leader looks for files under the older ones this often:
/// sooner if its last pass has left some.
inline constexpr std::chrono::minutes files_rekeyed_every{10};
inline constexpr std::chrono::seconds files_rekeyed_again_after{10};

/// A copy under an older key that still lacks parts at this age was given up.
inline constexpr std::chrono::minutes partial_copy_for{10};

} // namespace parley::limits
