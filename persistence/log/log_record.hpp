#pragma once

#include "persistence/disk_cipher.hpp"
#include "schema/rows/effect.hpp"

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

// clang-format off
//
// The grammar of a record of the store's log. DO NOT CHANGE: it is on disk.
//
//   record   = checksum size mark number nonce changes zeros
//   checksum = 4 bytes: CRC-32C from `size` to the end of `changes`, as they are on disk
//   size     = 4 bytes: of `changes`
//   mark     = 8 bytes: random, and the same in all records of a log
//   number   = 8 bytes: counts the records of a log from 1
//   nonce    = 16 bytes: random if `changes` are encrypted, else zeros
//   changes  = (0 key key | key size value)*     a cleared range; a row, deleted if size is 0
//   key      = 1 byte of length, and the key
//   zeros    = up to a multiple of 4096 bytes
//
// Numbers are little-endian. Each record has blocks of its own, so a torn write cannot touch an
// earlier one. Users do not know the mark, so no text in an overwritten record passes for a record.
//
// clang-format on

namespace parley {

inline constexpr size_t log_block_bytes = 4096;

/// All records of one log have these in common.
struct log_identity {
  uint64_t mark = 0;
  std::shared_ptr<const disk_cipher> cipher; ///< Null: plain.
};

/// Encodes records, one at a time, in memory that is aligned for writes past the page cache.
class record_encoder {
public:
  /// Returns the blocks of the record, which are valid until the next call. Empty if it could not
  /// be encrypted.
  std::string_view encode(const log_identity& of, uint64_t number, std::span<const effect> batch);

  /// Returns so many zeros, a multiple of a block.
  std::string_view zeros(size_t bytes);

private:
  struct free_memory {
    void operator()(char* x) const noexcept {
      std::free(x);
    }
  };

  char* reserve(size_t bytes);

  std::unique_ptr<char, free_memory> memory_;
  size_t capacity_ = 0;
  size_t used_ = 0; ///< All bytes from here on are zeros.
};

/// A record whose checksum is right.
struct log_record {
  uint64_t number = 0;
  std::string_view blocks;
};

/// Returns the record that `bytes` begin with, if they do.
std::optional<log_record> record_at(const log_identity& of, std::string_view bytes);

/// Returns the batch of a record; nothing if its changes do not follow the grammar.
std::optional<std::vector<effect>> changes_of(const log_identity& of, const log_record& x);

} // namespace parley
