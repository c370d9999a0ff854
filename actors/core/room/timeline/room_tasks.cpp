#include "actors/core/room/timeline/room_tasks.hpp"
#include "actors/core/room/members/membership.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/rich.hpp"

#include <algorithm>

namespace parley::core {

void room_tasks::plan(std::chrono::microseconds not_before) {
  planned_for_ = room_.timer();
  look_at_ = planned_for_ == 0 ? never : std::max(not_before, room_.now.look_at_task(planned_for_));
}

/// An append that a full disk refuses would end the room, which could still answer reads.
bool room_tasks::look() {
  if (is_due_ || room_.now.steady < look_at_)
    return false;
  is_due_ = room_.timer() != 0 && room_.timer() <= room_.now.earliest() && !room_.rules.writes_fail;
  if (is_due_)
    look_at_ = never;
  else
    plan(room_.now.steady + limits::tasks_pause);
  return is_due_;
}

bool room_tasks::step() {
  auto is_only_note = !found_ && log_.has_only_note() && room_.timer() <= room_.now.earliest();
  if (is_only_note) {
    found_.emplace();
    due_ = {{room_.timer(), 0, {record::task_kind::note}}};
  }
  if (!found_) {
    if (!reads_.hold_up() && log_.is_settled())
      reads_.load({log_.timers().next_tasks()}, [this](const rows& found) {
        found_ = found.results[0];
        due_ = timer_rows::due_among(*found_, room_.now.earliest());
      });
    return false;
  }
  std::vector<seq_t> expired;
  for (auto& task : due_)
    if (task.what.kind == record::task_kind::expiry)
      expired.push_back(task.number);
  if (!redaction_.know(expired))
    return false;
  do_due_tasks(expired);
  log_.building().may_wait = is_only_note && log_.building().answers.empty();
  log_.flush();
  redaction_.finish();
  found_.reset();
  is_due_ = std::exchange(due_, {}).size() == limits::tasks_at_once;
  if (!is_due_)
    plan(room_.now.steady + limits::tasks_pause);
  return true;
}

/// Expiries come first, because the others may add a task, which the rows that were read do not
/// have.
void room_tasks::do_due_tasks(const std::vector<seq_t>& expired) {
  auto timers = log_.timers();
  auto is_expiry = [](const timer_rows::task& x) {
    return x.what.kind == record::task_kind::expiry;
  };
  std::stable_partition(due_.begin(), due_.end(), is_expiry);
  for (auto& task : due_) {
    if (is_expiry(task) && redaction_.can_redact(task.number))
      redaction_.redact(task.number, {.expired = true});
    timers.erase(task, log_.rows());
    if (is_expiry(task))
      log_.flush_if_complete();
  }
  if (timers.advance(*found_, due_.size(), log_.rows()))
    log_.put_conversation();
  for (auto& task : due_)
    follow_up(task);
  if (!expired.empty())
    notes_.on_expiries();
}

void room_tasks::follow_up(const timer_rows::task& x) {
  switch (x.what.kind) {
    case record::task_kind::note:
      return notes_.write_planned();
    case record::task_kind::order:
      return log_.reorder();
    case record::task_kind::lists:
      return tell_further_lists(room_, log_);
    case record::task_kind::scheduled:
      return ask_for(x, wire::schedule{.conversation = room_.id, .counter = x.number});
    case record::task_kind::reminder:
      return ask_for(x, wire::remind{room_.id, x.number - reminder_task});
    case record::task_kind::expiry:
    case record::task_kind::notify:
      break;
  }
}

/// The number of the request is the time at which its task repeats.
void room_tasks::ask_for(timer_rows::task x, wire::client_body what) {
  x.at = room_.now.trusted() + std::chrono::microseconds{limits::timer_again_after}.count();
  x.at += static_cast<time_us>(backlog_.size()); // The repeats keep the order of their tasks.
  log_.put_task(x);
  origin from{.user = x.what.user, .verdict = verdict::allowed, .tenant = room_.tenant};
  backlog_.push_back({std::make_shared<const origin>(std::move(from)),
                      {static_cast<uint64_t>(x.at), std::move(what), {}}});
}

} // namespace parley::core
