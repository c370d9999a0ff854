#pragma once

#include "actors/core/room/additions/addition_rates.hpp"
#include "actors/core/room/timeline/subjects.hpp"

namespace parley::core {

/// Votes in polls. A member's vote lies in the row of that member's reactions, and the counts lie
/// beside those of the reactions. Both change in one append, so the counts are exact.
class polls {
public:
  polls(room_state& room, room_log& log, subjects& known, addition_rates& rates)
      : room_(room), log_(log), known_(known), rates_(rates) {
    // nop
  }

  bool ready(const waiting_request& x, const wire::vote& body);
  bool ready(const waiting_request& x, const wire::end_poll& body);
  void decide(const waiting_request& x, const wire::vote& body);
  void decide(const waiting_request& x, const wire::end_poll& body);

private:
  complaint check_poll(const origin& from, seq_t seq);
  complaint vote(const origin& from, const wire::vote& body);
  complaint end(const origin& from, seq_t seq);
  void answer(const waiting_request& x, seq_t seq, const complaint& outcome);

  room_state& room_;
  room_log& log_;
  subjects& known_;
  addition_rates& rates_;
};

/// Stores an imported vote as any other, and counts it in `tally`. The caller writes the voter's
/// row `own` and the poll's.
void import_vote(const room_state& room, room_log& log, const origin& from, seq_t poll,
                 std::vector<uint64_t> chosen, record::tally& tally, record::reacted& own);

/// Takes the vote out of its poll if the known event `record` was its voter's last one.
void erase_vote(room_state& room, room_log& log, subjects& known, seq_t record);

} // namespace parley::core
