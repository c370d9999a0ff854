#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/members/people.hpp"
#include "actors/core/room/timeline/subjects.hpp"

#include <map>

namespace parley::core {

/// Returns the user whom a batch names. The session has checked the name.
person person_of(std::string_view given);

origin author_of(const person& x, bool is_closed);

/// Stores the reactions and ballots of an imported message. Each is a record, because erasing finds
/// them only in the timeline. Those that do not fit the message's batch follow in continuations.
class imported_responses {
public:
  imported_responses(room_state& room, room_log& log, inbox_checks& checks, subjects& known)
      : room_(room), log_(log), checks_(checks), known_(known) {
    // nop
  }

  /// Stores those of the message that was just stored at `seq`, and counts them in `of`.
  void put(seq_t seq, const wire::imported_message& x, subject& of);

  /// Returns true if the rows that a continuation changes are known. Reads them if not.
  bool know_continued(const wire::imported_message& x);
  complaint check_continued(const wire::imported_message& x) const;
  void put_continued(const wire::imported_message& x);

private:
  using reactors = std::map<user_id, record::reacted>;

  reactors known_reactors(const wire::imported_message& x) const;
  void store(seq_t seq, const wire::imported_message& x, subject& of, reactors& by_user);

  room_state& room_;
  room_log& log_;
  inbox_checks& checks_;
  subjects& known_;
};

} // namespace parley::core
