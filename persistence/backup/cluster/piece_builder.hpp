#pragma once

#include "schema/backup.hpp"
#include "schema/rows/effect.hpp"

#include <vector>

namespace parley {

/// Collects rows, in the order of their keys, for one piece of a backup.
class piece_builder {
public:
  /// An empty value deletes the row.
  void add(std::string_view at, std::string_view value);

  /// Returns true if the piece ends with the last row.
  bool is_complete() const noexcept {
    return is_complete_;
  }

  bool empty() const noexcept {
    return entries_.empty();
  }

  size_t row_bytes() const noexcept {
    return row_bytes_;
  }

  /// Returns the encoded backup_piece.
  frame finish() const;

private:
  std::vector<effect> entries_;
  size_t row_bytes_ = 0;
  size_t entry_bytes_ = 0;
  bool is_complete_ = false;
};

} // namespace parley
