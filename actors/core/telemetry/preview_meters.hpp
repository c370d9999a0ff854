#pragma once

#include <array>
#include <atomic>
#include <cstdint>

namespace parley {

/// The outcome of fetching a link.
enum class preview_outcome : uint8_t {
  fetched,
  empty,     ///< The answer is no page, or its head says nothing.
  forbidden, ///< The node may not go there.
  failed,
  dropped ///< The queue was full, or the tenant too fast.
};

inline constexpr std::array preview_outcome_names{"fetched", "empty", "forbidden", "failed",
                                                  "dropped"};

/// The links of one node, counted by preview_outcome. Safe to share.
using preview_meters = std::array<std::atomic<uint64_t>, preview_outcome_names.size()>;

} // namespace parley
