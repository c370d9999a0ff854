#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/room/lookups.hpp"
#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/members/people.hpp"
#include "actors/core/room/requests/imported_responses.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/retention_line.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "actors/core/room/timeline/threads.hpp"

#include <map>
#include <optional>
#include <set>

namespace parley::core {

/// Brings a conversation from another system, with its own times.
///
///   head --> messages .. --> members, bans, scheduled .. --> last: the members' lists get it
///
/// The head of the conversation says how far the messages have come, and members may be written
/// again. So a batch need not be one append, and a new leader or a new run goes on where the disk
/// is. Until the end, other requests get `retry`, retention and orders to erase wait, and webhooks
/// get nothing.
class import_requests {
public:
  import_requests(room_state& room, room_log& log, lookups& reads, inbox_checks& checks,
                  retention_line& kept, subjects& known, threads& replies);

  bool ready(const waiting_request& x, const wire::import_batch& body);
  void decide(const waiting_request& x, const wire::import_batch& body);

  /// Ends an import that has had no batch for limits::import_given_up_after.
  void end_if_given_up();

private:
  seq_t next_of(const wire::import_batch& body) const;
  bool goes_on(const wire::import_batch& body) const;
  people named_in(const wire::import_batch& body) const;
  bool know_ordinals(const std::vector<wire::member_state>& members, seq_t last);
  bool know_gone(const wire::import_batch& body);
  bool know_scheduled(const wire::import_batch& body);
  complaint check(const wire::import_batch& body) const;
  complaint check_threads_and_pins(const wire::import_batch& body) const;
  complaint check_users(const wire::import_batch& body) const;
  bool is_closed(user_id user) const;
  bool is_gone(const wire::imported_message& x) const;

  void take(const origin& from, const wire::import_batch& body);
  void begin(const origin& from, const wire::import_batch& body);
  void put_message(const wire::imported_message& x, bool is_root);
  void put_tombstone(const origin& from, const wire::imported_message& x);
  seq_t put_edit(const origin& from, const wire::content& x, time_us time, shown_in where);
  wire::content put_mentions(user_id sender, wire::content x, bool apart);
  wire::content without_closed_names(const wire::content& x) const;
  void put_scheduled(std::vector<wire::imported_message> xs);
  void end_messages();
  void put_member(const wire::member_state& x);
  void settle_management();
  void end(bool dissolves);
  void tell_lists();

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  inbox_checks& checks_;
  retention_line& kept_;
  subjects& subjects_;
  threads& threads_;
  imported_responses responses_;
  std::set<user_id> noted_; ///< Erasing finds the conversation for these. Their accounts were open.
  std::optional<std::map<seq_t, ordinal_t>>
    ordinals_;                   ///< For the members of the batch at the front.
  std::map<key, uint64_t> gone_; ///< The rows of gone messages that this batch changes.
  std::optional<std::vector<row>> scheduled_; ///< Those that the sender in this batch has.
};

} // namespace parley::core
