#pragma once

#include "tools/parleyctl/transfer/export/export_line.hpp"
#include "tools/parleyctl/transfer/node_session.hpp"

#include <map>

// The fields of a message's line that the feature `additions` brings.

namespace parley::ctl::transfer {

/// Returns the message of a record, into which it points. Throws command_failed.
wire::message message_in(const frame& record);

/// Puts all of them but `apart`, `ballots`, `picture` and `remind`.
void put_additions(export_line& out, const wire::revised& now);

/// Exported users, with their names in lines.
using voter_names = std::map<user_id, const std::string*>;

/// Returns the options that these users have chosen in a poll, by their names in lines.
std::map<std::string, std::vector<uint64_t>> ballots_of(node_session& node, conversation_id id,
                                                        seq_t poll, const voter_names& voters);

/// Returns the picture of a message's link preview in base64, or an empty text if it is gone.
std::string picture_of(node_session& node, conversation_id id, seq_t seq);

/// The timers of a conversation that have not fired.
struct exported_timers {
  /// The sender and the id.
  using scheduled_name = std::pair<user_id, uint64_t>;

  std::vector<std::pair<scheduled_name, frame>> scheduled; ///< In the order in which they are due.
  std::map<seq_t, time_us> reminders;

  /// Returns 0 if the message has no reminder.
  uint64_t seconds_to_reminder(const wire::message& x) const;
};

exported_timers timers_of(node_session& node, conversation_id id);

} // namespace parley::ctl::transfer
