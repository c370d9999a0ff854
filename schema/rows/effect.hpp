#pragma once

#include "schema/frame.hpp"
#include "schema/keys.hpp"
#include "schema/limits/raft.hpp"

#include <vector>

namespace parley {

/// Sets one row, or deletes it if `value` is empty.
struct row {
  parley::key key;
  frame value;
};

/// Returns by how much a row with a value of this size raises the weight of an effect.
constexpr size_t weight_of_row(size_t value_bytes) noexcept {
  return value_bytes + limits::raft_row_bytes;
}

/// What one step changes on disk: all of it or nothing. It holds results, not
/// commands, so that a replica that applies it need not decide anything.
struct effect {
  std::vector<key_range> cleared; ///< Emptied before the rows are set.
  std::vector<row> rows;
  size_t bytes = 0;   ///< Sum of the values' sizes.
  bool frees = false; ///< It may take the reserve of a full disk (core/jobs/disk_policy.hpp).

  void put(const key& k, frame value) {
    bytes += value.size_bytes();
    rows.push_back({k, std::move(value)});
  }

  void erase(const key& k) {
    rows.push_back({k, {}});
  }

  /// Adds the other's rows, which replace those with the same keys. It must clear no range.
  void append(effect other) {
    for (auto& x : other.rows)
      put(x.key, std::move(x.value));
  }

  /// Returns about how many bytes the rows take in an entry of the log, keys included.
  size_t weight() const noexcept {
    return bytes + rows.size() * weight_of_row(0);
  }

  /// Whether it changes nothing.
  bool empty() const noexcept {
    return cleared.empty() && rows.empty();
  }
};

} // namespace parley
