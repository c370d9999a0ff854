#pragma once

#include "schema/wire.hpp"
#include "tools/parleyctl/transfer/import/json_line.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The lines that mean the same wherever they stand. Users are written as marked_user() has them.

namespace parley::ctl::transfer {

/// A field that is not given stays as it is on the node.
struct user_line {
  std::optional<std::string> display_name;
  std::optional<std::string> avatar;
  std::optional<std::string> directory;
  std::optional<std::string> rights;
  std::optional<bool> locked;
  std::optional<bool> confined;
  std::optional<bool> moderator;
  bool avatar_trusted = false;
  bool deactivated = false; ///< An import never reactivates a user.
  std::string data;
  time_us locked_until = 0; ///< The end of an operator's lock.
};

/// One of the three is set.
struct conversation_name {
  conversation_id room{};
  std::string key{};
  std::vector<std::string> users{}; ///< Sorted.

  friend bool operator==(const conversation_name&, const conversation_name&) = default;
};

/// A `room` or `direct` line. The views of `head` point into it.
struct head_line {
  conversation_name name;
  wire::conversation_head head; ///< Its `time` may be 0, and its `shared_from` is 0 or 1.
  std::optional<std::string> shared_from;
  std::optional<std::string> shared_after;
  bool dissolved = false;
};

/// Its views point into the line.
struct message_line {
  std::string_view sender;
  time_us time = 0;
  std::string_view kind;
  std::string_view body;
  wire::content_extra extra; ///< The size and hash of a file are those that the line claims.
  std::vector<wire::imported_reaction> reactions;
  std::vector<wire::annotation> annotations;
  std::vector<wire::imported_ballot> ballots;
  std::vector<std::string_view> paths; ///< Of the files of files(), in their order.
  std::string_view picture;
  uint32_t remind = 0;
  bool pinned = false;
  bool edited = false;
  bool poll_ended = false;
  bool apart = false;
  bool keeps_unread = false;
  bool deleted = false; ///< Then `sender` may be empty.
  seq_t seq = 0;

  /// The hash and the size of a file or a thumbnail, in `extra`.
  struct file_fields {
    std::string_view& hash;
    uint64_t& size;
  };

  /// Returns each file, followed by its thumbnail if it has one.
  std::vector<file_fields> files();

  wire::imported_message for_batch() const;

  /// Returns how many seqs the message takes.
  seq_t seqs() const;
};

/// Reads all but `user`.
user_line read_user_line(wire::fields& in);

head_line read_head_line(json_line& line);

/// Reads all but `id`, `time`, `reply_to`, `thread` and the additions, which depend on the lines
/// before.
message_line read_message_line(wire::fields& in);

/// Reads `disappearing`, a number of seconds.
uint32_t read_disappearing(wire::fields& in);

wire::imported_ban read_ban_line(wire::fields& in);

} // namespace parley::ctl::transfer
