#pragma once

#include "persistence/files/file_store.hpp"
#include "schema/limits/backups.hpp"

#include <algorithm>
#include <functional>
#include <string>

// An object store keeps a user's file in parts, so that no request is long and no file is in memory
// as a whole.

namespace parley {

/// Gives one part of a file.
using part_reader = std::function<status(uint64_t part, std::string& out)>;

/// An empty file has one empty part.
constexpr uint64_t parts_of(const file_ref& x) noexcept {
  return std::max<uint64_t>((x.size + limits::file_part_bytes - 1) / limits::file_part_bytes, 1);
}

constexpr uint64_t size_of_part(const file_ref& x, uint64_t part) noexcept {
  return std::min<uint64_t>(x.size - part * limits::file_part_bytes, limits::file_part_bytes);
}

/// Reads a file of this node. Any thread may call the result.
part_reader parts_on_disk(file_store& files, const file_ref& x);

/// Adds a file to those of this node, and checks it against its hash.
status write_to_disk(file_store& files, const file_ref& x, const part_reader& read);

} // namespace parley
