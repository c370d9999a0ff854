#pragma once

#include "persistence/data_key.hpp"
#include "schema/error.hpp"
#include "schema/ids.hpp"
#include "schema/incarnation.hpp"
#include "schema/option_value.hpp"

#include <array>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// What lies where backups are kept. DO NOT CHANGE: old ones must be read.
//
//   LOCK              who makes or removes backups has it locked
//   3/                a backup: a whole data directory, as it was at one moment
//   3/BACKUP          when it was made, of what; it is written last
//   3/SHA256SUMS      every other file in it, as sha256sum(1) has them
//   4.partial/        one that is being made, or was when its node died
//
// What did not change from one backup to the next is one file with several names.

namespace parley {

/// What a backup says of itself.
struct backup_record {
  static constexpr uint64_t known_format = 1;

  uint64_t format = known_format;
  time_us time = 0; ///< What was acknowledged before is in it.
  node_id node;
  bool clustered = false; ///< The node was one of several.
  bool encrypted = false;
  uint64_t files = 0;
  uint64_t bytes = 0;   ///< Of them.
  uint64_t copied = 0;  ///< Of these, what was not in the backup before.
  std::string sums;     ///< SHA-256 of SHA256SUMS, in hexadecimal.
  uint64_t missing = 0; ///< Files of users that it was allowed to lack.
  uint64_t incarnation = parley::incarnation::original;
  bool of_copy = false;
  option_values options{};

  backup_author author() const noexcept {
    return {incarnation, of_copy, time};
  }
};

/// As text, a word and a value on each line.
std::string to_text(const backup_record& x);

/// Nothing if it is damaged. Of a later format only that is known.
std::optional<backup_record> parse_backup_record(std::string_view text);

/// A backup by its number, or what is there in its place.
struct known_backup {
  uint64_t number = 0;
  bool whole = false; ///< Or it is being made, or was when its node died.
  std::optional<backup_record> record;
};

/// What a directory has of backups, oldest first. On an error, one line for the operator.
status list_backups(const std::filesystem::path& dir, std::vector<known_backup>& out);

/// Whether `dir` is a backup, in which no node may start.
bool is_backup(const std::filesystem::path& dir);

/// Notes in a data directory that a backup of it is complete; and when the last one was, 0: never.
status note_backup(const std::filesystem::path& data_dir, time_us now);
time_us last_backup_of(const std::filesystem::path& data_dir);

std::filesystem::path backup_path(const std::filesystem::path& dir, uint64_t number);
std::filesystem::path half_made_path(const std::filesystem::path& dir, uint64_t number);
std::filesystem::path record_path(const std::filesystem::path& backup);
std::filesystem::path sums_path(const std::filesystem::path& backup);

/// A file of a backup.
struct summed_file {
  std::string name; ///< From the backup's directory.
  std::string sum;
};

/// Reads SHA256SUMS line by line: there may be a million.
class sums_reader {
public:
  explicit sums_reader(const std::filesystem::path& backup);

  /// Nothing at the end, or if a line is damaged.
  std::optional<summed_file> next();

  /// Whether all of it was read.
  bool ended() const;

private:
  std::ifstream in_;
};

/// Files that a node needs besides its rows and those of its users. All but `sealed_key` are
/// plain in a data directory, for the programs that read them, and encrypted in a backup where
/// rows are.
inline constexpr std::array<std::string_view, 7> small_files{
  "admin.key", "moderator.key", sealed_key, "service.token", "tls.cert", "tls.key", "viewer.key"};

} // namespace parley
