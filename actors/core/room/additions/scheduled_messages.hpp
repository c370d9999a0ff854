#pragma once

#include "actors/core/room/additions/addition_rates.hpp"
#include "actors/core/room/requests/send_requests.hpp"

#include <map>
#include <memory>

namespace parley::core {

/// Messages that the room sends later, each as an ordinary send of its user:
///
///   schedule --> row and task --> due --> send, and the row's outcome --> a week --> erased
///
/// The outcome is in the append of the message, so the message is sent exactly once.
class scheduled_messages {
public:
  scheduled_messages(room_state& room, room_log& log, lookups& reads, inbox_checks& checks,
                     send_requests& sends, addition_rates& rates)
      : room_(room), log_(log), reads_(reads), checks_(checks), sends_(sends), rates_(rates) {
    // nop
  }

  bool ready(const waiting_request& x, const wire::schedule& body);
  bool ready(const waiting_request& x, const wire::unschedule& body);
  bool ready(const waiting_request& x, const wire::list_scheduled& body);
  void decide(const waiting_request& x, const wire::schedule& body);
  void decide(const waiting_request& x, const wire::unschedule& body);
  void decide(const waiting_request& x, const wire::list_scheduled& body);

  /// The request at the front is decided, so the next one reads its own rows.
  void next() noexcept {
    found_.reset();
  }

private:
  using rows_by_id = std::map<uint64_t, record::scheduled>;

  /// A scheduled message as a request. It points into its own bytes.
  struct due_send {
    complaint refusal; ///< Why its sender could not log in now.
    std::string_view sender;
    waiting_request send;
  };

  due_send as_due_send(const record::scheduled& row, uint64_t id) const;

  bool know_rows(user_id user);
  record::scheduled* find(uint64_t id) const;
  void add(const waiting_request& x, const wire::schedule& body);
  complaint check_space(size_t bytes) const;
  void fire(const waiting_request& x, uint64_t id);
  void put(user_id user, uint64_t id, record::scheduled& row);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  inbox_checks& checks_;
  send_requests& sends_;
  addition_rates& rates_;
  std::unique_ptr<rows_by_id> found_; ///< Those of the user whose request is at the front.
};

// These two keep the tenant's usage in step with the row of a scheduled message.
void put_scheduled_row(room_log& log, const key& at, record::scheduled& row);
void erase_scheduled(room_log& log, const key& at, const record::scheduled& row);

/// Erases a scheduled message of the users of a wipe. The name of a deleted user also leaves those
/// of others.
void forget_in_scheduled(room_state& room, room_log& log, const record::wipe& what, const row& x);

/// Erases a waiting event of a timer or a vote, if it is about the deleted user.
void forget_in_event(room_state& room, room_log& log, const record::wipe& what, const row& x);

} // namespace parley::core
