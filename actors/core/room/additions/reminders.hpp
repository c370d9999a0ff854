#pragma once

#include "actors/core/room/additions/addition_rates.hpp"
#include "actors/core/room/timeline/subjects.hpp"

#include <memory>

namespace parley::core {

/// Tells backends who has not read a message in time. The members' own rows decide that, because a
/// room learns of reading late. The events are written with the mark that the reminder has fired.
class reminders {
public:
  reminders(room_state& room, room_log& log, lookups& reads, subjects& known, addition_rates& rates)
      : room_(room), log_(log), reads_(reads), known_(known), rates_(rates) {
    // nop
  }

  bool ready(const waiting_request& x, const wire::remind& body);
  void decide(const waiting_request& x, const wire::remind& body);

  /// The request at the front is decided, so the next one reads its own rows.
  void next() noexcept {
    found_.reset();
  }

private:
  /// The members who may not have read the message, and the rows that tell.
  struct candidates {
    std::vector<user_id> users;
    rows read;
  };

  subject* with_reminder(seq_t seq);
  complaint set(const origin& from, const wire::remind& body);
  void fire(const waiting_request& x, seq_t seq);
  bool is_unread(seq_t seq, const subject& of, size_t index) const;

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  subjects& known_;
  addition_rates& rates_;
  std::unique_ptr<candidates> found_;
};

} // namespace parley::core
