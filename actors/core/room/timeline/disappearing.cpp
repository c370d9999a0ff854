#include "actors/core/room/timeline/disappearing.hpp"

#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"

#include <algorithm>

namespace parley::core {

disappearing::disappearing(room_state& room, room_log& log, lookups& reads, redaction& redactions,
                           send_requests& sends, key_log_requests& keys)
    : room_(room), log_(log), reads_(reads), redaction_(redactions), sends_(sends), keys_(keys) {
  // nop
}

// -- the setting ------------------------------------------------------------------------------

bool disappearing::ready(const waiting_request& x, const wire::set_disappearing& body) {
  return room_.conversation || x.from->is_service() || sends_.know_addressee(*x.from, body.user);
}

/// Both views of a new chat wait, so the first message decides who sees it.
void disappearing::decide(const waiting_request& x, const wire::set_disappearing& body) {
  if (!room_.conversation && !x.from->is_service()) {
    auto to = sends_.admit_direct(x, body.user);
    if (!to)
      return;
    make_direct(room_, log_, *x.from, *to, waiting::both);
  }
  if (auto code = may_set(*x.from); code != ec::none)
    return log_.refuse(x, code);
  if (room_.conversation->disappearing_for(x.from->user) == body.seconds)
    return log_.answer(x, wire::change{room_.id, room_.is_direct() ? 0 : room_.head, false});
  set(x, body.seconds);
}

ec disappearing::may_set(const origin& from) const {
  if (room_.is_direct())
    return room_.participant(from.user) != nullptr ? ec::none : ec::forbidden;
  auto code = room_.allows(from, permission::disappear);
  return code == ec::none && room_.is_live() ? ec::forbidden : code;
}

/// A switch makes the keys stale, so it counts as a commit of the member who asks for it.
void disappearing::set(const waiting_request& x, uint32_t seconds) {
  auto user = x.from->user;
  auto next = *room_.conversation;
  std::erase_if(next.disappearing_by, [user](auto& y) { return y.user == user; });
  if (!room_.is_direct())
    next.disappearing = seconds;
  else if (seconds != 0)
    next.disappearing_by.push_back({user, seconds});
  if (next.is_sealed() && next.is_disappearing() != room_.conversation->is_disappearing()) {
    if (room_.members.find(user) != nullptr && !keys_.take_turn(x))
      return;
    next.sealing.switched = true;
  }
  *room_.conversation = std::move(next);
  if (!room_.is_direct())
    return change_conversation(
      room_, log_, x,
      {.kind = wire::event_kind::disappearing_changed, .members{}, .seconds = seconds});
  log_.put_conversation();
  log_.answer(x, wire::change{room_.id, 0, false});
}

// -- the tasks --------------------------------------------------------------------------------

void disappearing::plan(std::chrono::microseconds not_before) {
  planned_for_ = room_.timer();
  look_at_ =
    planned_for_ == 0 ? never : std::max(not_before, room_.now.look_at_timer(planned_for_));
}

/// An append that a full disk refuses would end the room, which could still answer reads.
bool disappearing::look() {
  if (is_due_ || room_.now.steady < look_at_)
    return false;
  is_due_ = room_.timer() != 0 && room_.timer() <= room_.now.trusted() && !room_.rules.writes_fail;
  if (is_due_)
    look_at_ = never;
  else
    plan(room_.now.steady + limits::tasks_pause);
  return is_due_;
}

bool disappearing::step() {
  if (!found_) {
    if (!reads_.hold_up() && log_.is_settled())
      reads_.load({log_.timers().next_tasks()}, [this](const rows& found) {
        found_ = found.results[0];
        due_ = timer_rows::due_among(*found_, room_.now.trusted());
      });
    return false;
  }
  std::vector<seq_t> targets;
  for (auto& task : due_)
    targets.push_back(task.number);
  if (!redaction_.know(targets))
    return false;
  auto timers = log_.timers();
  for (auto& task : due_) {
    if (redaction_.can_redact(task.number))
      redaction_.redact(task.number, {.expired = true});
    timers.erase(task, log_.rows());
    log_.flush_if_complete();
  }
  if (timers.advance(*found_, due_.size(), log_.rows()))
    log_.put_conversation();
  log_.flush();
  redaction_.finish();
  found_.reset();
  is_due_ = std::exchange(due_, {}).size() == limits::tasks_at_once;
  if (!is_due_)
    plan(room_.now.steady + limits::tasks_pause);
  return true;
}

} // namespace parley::core
