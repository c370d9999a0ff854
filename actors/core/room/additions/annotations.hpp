#pragma once

#include "actors/core/room/additions/addition_rates.hpp"
#include "actors/core/room/timeline/subjects.hpp"

namespace parley::core {

/// Named data that backends add to messages. The data lies only in the row of what has become of
/// the message, so it goes with the message, and only its readers get it. The event that tells
/// devices of a change has just the name.
class annotations {
public:
  annotations(room_state& room, room_log& log, subjects& known, addition_rates& rates)
      : room_(room), log_(log), known_(known), rates_(rates) {
    // nop
  }

  bool ready(const waiting_request& x, const wire::annotate& body);
  void decide(const waiting_request& x, const wire::annotate& body);

private:
  complaint annotate(const origin& from, const wire::annotate& body);
  complaint set(const origin& from, const wire::annotate& body, subject& of);

  room_state& room_;
  room_log& log_;
  subjects& known_;
  addition_rates& rates_;
};

/// Stores the event if the message had that annotation. The caller writes the row of `of`.
void remove_annotation(room_state& room, room_log& log, const origin& from, seq_t target,
                       subject& of, std::string_view name);

} // namespace parley::core
