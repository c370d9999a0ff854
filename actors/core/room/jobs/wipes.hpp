#pragma once

#include "actors/core/room/jobs/conversation_deletion.hpp"
#include "actors/core/room/jobs/room_jobs.hpp"
#include "actors/core/room/moderation/live_clearing.hpp"

#include <functional>
#include <memory>
#include <span>

namespace parley::core {

/// Orders a wipe of this conversation. It begins when the append is durable.
void order_wipe(room_state& room, room_log& log, record::wipe what);

/// Recalls many messages: what banned members wrote, what an operator erases, all of an account
/// that is deleted. Each is a recall like any other, so all clients understand it.
///
///   forget the member --> scheduled messages --> recall --> take the name out --> the room's log
///                     --> titles, pictures and copies
///
/// In a room it reads only the records that core/timeline/involvement.hpp has for its users.
class wipes {
public:
  /// Recalls some records; false while that waits for rows.
  using recall = std::function<bool(const origin& by, std::span<const seq_t> targets)>;

  wipes(room_state& room, room_log& log, lookups& reads, room_jobs& jobs,
        conversation_deletion& deletion, live_clearing& screens, recall some)
      : room_(room), log_(log), reads_(reads), jobs_(jobs), deletion_(deletion), screens_(screens),
        recall_(std::move(some)) {}

  /// Beyond limits::wipes_per_room an order is dropped, and comes again.
  void take(const wipe_order& x);

private:
  struct walk;
  using walk_ptr = std::shared_ptr<walk>;
  using wipe_ptr = std::shared_ptr<const record::wipe>;

  std::string_view blocker(const record::wipe& what);
  std::vector<job_step> steps_of(const wipe_ptr& what);
  void begin(const record::wipe& what);
  void finish(const record::wipe& what);
  job_step end_chat(const wipe_order& x);
  progress recall_listed(const walk_ptr& x, record::job& cursor);
  progress recall_written(const walk_ptr& x, record::job& cursor);
  progress recall_found(walk& x, record::job& cursor);
  progress rename(const walk_ptr& x, record::job& cursor);
  progress read_page(const walk_ptr& x, record::job& cursor);
  void read_records(const walk_ptr& x, seq_t first, seq_t last);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  room_jobs& jobs_;
  conversation_deletion& deletion_;
  live_clearing& screens_;
  recall recall_;
};

} // namespace parley::core
