#pragma once

#include "schema/rows/effect.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <string_view>
#include <vector>

namespace parley {

/// The rows that were written last, in memory until RocksDB has them. Writing a row copies it and
/// sorts nothing: a reader sorts the new rows of the shard that it reads.
///
/// Changes are numbered, and none is ever overwritten. So a reader that names a `version` sees the
/// tail as it was then. Any thread may use it.
class tail {
public:
  using version = uint32_t;
  static constexpr version newest = UINT32_MAX;

  /// One change of a row. It lives as long as the tail, and its value follows it in memory.
  struct entry {
    key name;
    version number = 0;
    uint32_t value_bytes = 0;

    /// Empty if the row was deleted.
    std::string_view value() const noexcept {
      return {reinterpret_cast<const char*>(this + 1), value_bytes};
    }
  };

  /// Readers see all of the batch or nothing of it.
  void add(std::span<const effect> batch);

  version current() const;

  /// Returns the bytes of memory that it takes.
  size_t bytes() const;

  /// Returns the last change of the first row in `range` that has one, or null. The row may have
  /// been cleared since.
  const entry* first_in(const key_range& range, version as_of) const;

  /// Returns the same for the next row behind `before`.
  const entry* next_in(const key_range& range, const entry& before, version as_of) const;

  /// Returns the same for the last row in `range`.
  const entry* last_in(const key_range& range, version as_of) const;

  /// Returns the last change of the row at `at`, or null.
  const entry* find(const key& at, version as_of) const;

  /// A range that was emptied. It hides earlier changes, and all rows below the tail.
  struct cleared_range {
    key_range range;
    version number = 0;

    bool hides(std::string_view name, version changed_in) const noexcept {
      return changed_in < number && range.from.bytes() <= name && name < range.to.bytes();
    }
  };

  std::vector<cleared_range> cleared(version as_of) const;

  /// Shows the last change of each row that was not cleared since, in the order of keys, until
  /// `visit` returns false. Nothing may be added any more.
  void for_each(const std::function<bool(const entry&)>& visit) const;

private:
  /// Most comparisons need only `prefix`: the eight bytes behind the first of the key.
  struct slot {
    uint64_t prefix = 0;
    const entry* at = nullptr;
  };

  /// The changes whose keys begin with one byte. Sorted ones stand by key, the newest first.
  struct bucket {
    std::vector<slot> slots;
    size_t sorted = 0;
  };

  enum class bound : bool { inclusive, exclusive };

  void add(const row& x);
  void* allocate(size_t bytes);
  std::span<const slot> sorted(size_t first_byte) const;
  const entry* first_from(const key& from, bound kind, const key& to, version as_of) const;

  mutable std::mutex mutex_;
  mutable std::array<bucket, 256> buckets_;
  std::vector<cleared_range> cleared_;
  std::vector<std::unique_ptr<std::byte[]>> blocks_;
  std::span<std::byte> unused_; ///< The rest of the last block.
  version current_ = 0;
  size_t bytes_ = 0;
};

} // namespace parley
