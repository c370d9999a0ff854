#pragma once

#include "persistence/live_files.hpp"
#include "persistence/log/log_recovery.hpp"
#include "persistence/store.hpp"
#include "schema/record.hpp"

#include <filesystem>
#include <memory>

// How tests make a store use its log, and end it as a crash would.

namespace parley::testing {

/// Marks the store as a node on its own does, which begins the log.
inline status begin_log(store& rows) {
  effect mark;
  mark.put(keys::format(), record::encode(record::counter{record::format_version}));
  return rows.write({&mark, 1});
}

/// Returns when all rows are in RocksDB.
inline status ingest_all(const store& rows) {
  std::unique_ptr<live_files> files;
  return list_files(rows, files);
}

/// Closes the store in `dir`, and leaves its tails to the log: it has nowhere to sort them.
inline void crash(std::unique_ptr<store>& rows, const std::filesystem::path& dir) {
  std::filesystem::rename(sorting_directory(dir), dir / "sorted-away");
  rows.reset();
  std::filesystem::remove_all(dir / "sorted-away");
}

} // namespace parley::testing
