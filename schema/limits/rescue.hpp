#pragma once

#include <cstddef>

namespace parley::limits {

/// Rows, and bytes of their values, that a rescue reads or writes at once. Each write is synced.
inline constexpr size_t rescue_batch_rows = 16384;
inline constexpr size_t rescue_batch_bytes = 4 << 20;

/// Entries of a replica's log that are compared with the target's rows. Logs that have diverged
/// differ in their last entries, and older ones may have rows that have expired since.
inline constexpr size_t rescue_compared_entries = 16;

/// Names that a line of the report shows to a person. JSON has all.
inline constexpr size_t rescue_names_shown = 10;

} // namespace parley::limits
