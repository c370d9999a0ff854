#pragma once

#include "persistence/disk_store.hpp"
#include "persistence/rocks/rocks_store.hpp"

#include <filesystem>
#include <memory>

// The store of a node: a log of its own, and RocksDB behind it (docs/decisions/0052).
//
//   write --> log (one record, one sync) --> tail in memory --> sorted file --> RocksDB
//   write_behind ---------------------------^
//   read  <-- the tails over RocksDB
//
// An earlier program would ignore the log. So a store writes through RocksDB until its rows say
// that no such program will open it: it has format 11, and so have all other nodes of its cluster.

namespace parley {

/// Puts the log of `dir` in front of `sorted`, and replays it.
status open_logged_store(const std::filesystem::path& dir, const rocks_options& options,
                         std::unique_ptr<sorted_store> sorted, std::unique_ptr<store>& out);

/// Does the same only to read, and changes nothing on disk.
status open_logged_rows(const std::filesystem::path& dir, const rocks_options& options,
                        std::unique_ptr<sorted_store> sorted, std::unique_ptr<const row_view>& out);

} // namespace parley
