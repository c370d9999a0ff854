#pragma once

#include <cstddef>

namespace parley::limits {

/// Bytes of a file's media type. RFC 6838, 4.2 allows 127 on each side of the slash, and the types
/// of Office files have up to 73.
inline constexpr size_t file_type_bytes = 255;

/// Levels of lists and objects in a request in JSON. Requests have four at most, and copying a
/// value recurses.
inline constexpr size_t json_nesting = 16;

/// Bytes of a wrong value that a refusal or a log line repeats: enough to recognize it.
inline constexpr size_t quoted_value_bytes = 80;

/// Bytes of requests in JSON that wait for the answer to a login. Frames may have
/// anonymous_frame_bytes there, and the same requests are up to three times as long in JSON.
inline constexpr size_t json_behind_login_bytes = 192 << 10;

/// Reads of up to page_rows rows for one page of all accounts or rooms over HTTP: one for each
/// shard, and three times as many for direct chats and closed accounts, which are skipped.
inline constexpr size_t reads_per_listing = 256;

} // namespace parley::limits
