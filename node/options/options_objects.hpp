#pragma once

#include "persistence/objects/object_store.hpp"
#include "schema/ids.hpp"
#include "schema/incarnation.hpp"
#include "schema/limits/backups.hpp"

#include <filesystem>
#include <string>

namespace CLI {
class App;
} // namespace CLI

namespace parley {

/// Options for what a node keeps outside its data directory.
struct object_options {
  s3_options s3;
  std::filesystem::path backup_key;
  std::string files; ///< Empty: users' files are on the nodes' disks.
  std::filesystem::path files_key;
  uint64_t file_cache_mib = limits::file_cache_bytes >> 20;
  std::string restore;        ///< Empty: a new node begins without data.
  time_us restore_before = 0; ///< 0: the newest moment.
  time_us restore_moment = 0;
  restore_as restore_choice = restore_as::undecided;

  /// No option sets this: it is the incarnation of restored founders that already run.
  incarnation founders{};
};

void add_object_options(CLI::App& app, object_options& out);

/// Returns what does not fit together, or an empty text. `is_encrypted` says that there is a
/// --data-key.
std::string check_object_options(const object_options& x, bool is_encrypted);

} // namespace parley
