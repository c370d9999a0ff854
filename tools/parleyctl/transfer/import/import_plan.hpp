#pragma once

#include "tools/parleyctl/transfer/import/line_kinds.hpp"
#include "tools/parleyctl/transfer/import/line_reader.hpp"
#include "tools/parleyctl/transfer/import/policy_lines.hpp"
#include "tools/parleyctl/transfer/import/wrong_lines.hpp"

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace parley::ctl::transfer {

/// A user whom the file names. The numbers are those of lines, and 0 if there is none.
struct planned_user {
  std::unique_ptr<user_line> fields; ///< If a `user` line defines the user.
  uint64_t defined_at = 0;
  uint64_t needed_at = 0;   ///< The first line that needs the account. Mentions do not.
  uint64_t file_at = 0;     ///< The first message with a file.
  uint64_t block_at = 0;    ///< The first block that the user made.
  uint64_t intruder_at = 0; ///< The first message or reaction in a direct chat of two others.
  size_t rooms = 0;
  size_t chats = 0;
  size_t blocks = 0;
  bool is_outsider = false;
  std::vector<std::filesystem::path> files; ///< Of a user who may be a service.

  // These fields come from the node.
  std::string name;
  bool is_service = false;
  bool is_other_service = false; ///< The import has no API key of it.

  /// Whether requests must be made in the user's name.
  bool acts() const noexcept {
    return file_at != 0 || block_at != 0;
  }
};

struct planned_conversation {
  line_place place; ///< The place of its first line.
  conversation_name name;
  uint64_t lines = 1; ///< Without those that stand alone.
  time_us created = 0;
  seq_t shared_from = 0;
  seq_t end = 0; ///< The seq behind all messages.
  uint64_t fingerprint = 0;

  // These fields come from the node.
  seq_t next = 0;
  bool ended = false;
};

struct planned_block {
  uint64_t line = 0;
  const planned_user* user = nullptr;
  const planned_user* other = nullptr;
};

struct planned_policy {
  uint64_t line = 0;
  std::unique_ptr<json_line> source; ///< The views of `request` point into it.
  policy_line request;
  bool is_written = false; ///< The check at the node decides that.
};

/// The contents of a file, except messages, members and bans, which are read again in their turn.
struct import_plan {
  std::filesystem::path file;
  std::filesystem::path files;                            ///< The folder of the files of messages.
  std::map<std::string, planned_user, std::less<>> users; ///< As marked_user() has them.
  std::vector<planned_conversation> conversations;
  std::vector<planned_block> blocks;
  std::map<std::string, planned_policy> policy;  ///< By subject_of().
  std::map<std::string, uint64_t> needed_policy; ///< The first line that needs such a subject.
  std::vector<std::string> left_out; ///< Subjects that are not written, each with the reason.
  uint64_t defined_users = 0;
  uint64_t messages = 0;
  uint64_t file_count = 0;
  bool has_moved_state = false; ///< A line has a field that needs disk format 12.
  bool has_additions = false;   ///< A line has a field that needs the feature `additions`.
  bool has_app_roles = false;
};

/// Reads and checks the whole file, without the node. Nothing may be later than `now`.
import_plan plan_import(const std::filesystem::path& file, const std::filesystem::path& files,
                        time_us now, wrong_lines& wrong);

} // namespace parley::ctl::transfer
