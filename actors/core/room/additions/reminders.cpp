#include "actors/core/room/additions/reminders.hpp"

#include "actors/core/room/timeline/room_tasks.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"

namespace parley::core {

namespace {

/// The queries for each candidate.
enum reminder_row : uint8_t { mailbox_row, hidden_row, follower_row, reminder_rows };

template <class T>
T row_or_empty(const std::vector<row>& found) {
  return found.empty() ? T{} : record::decode<T>(found.front().value.bytes()).value_or(T{});
}

/// The time tells apart a reminder that was set anew, and a seq that a restore gave out again.
uint64_t reminder_id(user_id user, seq_t seq, time_us due) {
  auto parts = key{}.id(user).number(seq).number(static_cast<uint64_t>(due));
  return digest_of("reminder", parts.bytes()) | 1;
}

} // namespace

subject* reminders::with_reminder(seq_t seq) {
  auto of = known_.find(seq);
  auto waits = of != nullptr && of->now.remind_at != 0 && !of->now.reminded;
  return waits ? of : nullptr;
}

bool reminders::ready(const waiting_request& x, const wire::remind& body) {
  if (!known_.know(body.seq))
    return false;
  auto of = with_reminder(body.seq);
  if (!is_due_timer(x) || of == nullptr || found_)
    return true;
  std::vector<user_id> users;
  std::vector<query> queries;
  for (auto& [user, member] : room_.members.members()) {
    if (user == of->by || member.left != 0 || !room_.is_for(user, body.seq)
        || room_.is_forgotten(user) || member.block_of(of->by) != nullptr
        || (of->apart ? member.threads_read : member.truly.read) >= body.seq)
      continue;
    users.push_back(user);
    for (auto& at : {keys::mailbox(user, room_.id), keys::hidden(room_.id, user, body.seq),
                     keys::follower(room_.id, user, of->thread)})
      queries.push_back(query::of_row(at));
    if (users.size() == limits::reminded_members)
      break;
  }
  if (users.empty())
    return true;
  reads_.load_elsewhere(std::move(queries), [this, users](const rows& found) {
    found_ = std::make_unique<candidates>(candidates{users, found});
  });
  return false;
}

void reminders::decide(const waiting_request& x, const wire::remind& body) {
  if (is_due_timer(x)) {
    fire(x, body.seq);
  } else if (rates_.admits(x)) {
    auto wrong = set(*x.from, body);
    wrong == ec::none ? log_.answer(x, wire::done{}) : log_.refuse(x, wrong);
  }
  known_.forget_some();
}

/// The time follows from the message, so a repeat of the request changes nothing.
complaint reminders::set(const origin& from, const wire::remind& body) {
  auto of = known_.message_for(from, body.seq);
  if (of == nullptr)
    return ec::unknown_message;
  std::chrono::microseconds after = std::chrono::seconds{body.seconds};
  auto at = body.seconds == 0 ? 0 : of->time + after.count();
  if (at == of->now.remind_at)
    return ec::none;
  if (at != 0 && room_.members.size() > limits::reminded_members)
    return {ec::too_many_members, "a room takes reminders while it has at most "
                                    + std::to_string(limits::reminded_members) + " members"};
  if (auto before = std::exchange(of->now.remind_at, at); before != 0)
    log_.timers().erase({before, reminder_task + body.seq}, log_.rows());
  if (at != 0)
    log_.put_task(
      {std::max(at, room_.now.trusted()), reminder_task + body.seq, {record::task_kind::reminder}});
  of->now.reminded = false;
  known_.write(body.seq);
  return ec::none;
}

void reminders::fire(const waiting_request& x, seq_t seq) {
  if (found_ && found_->read.code != ec::none)
    return;
  end_repeats(log_, x, reminder_task + seq);
  auto of = with_reminder(seq);
  if (of == nullptr)
    return;
  if (of->now.remind_at > room_.now.trusted()) // It was set anew, or this leader's clock is behind.
    return log_.put_task({of->now.remind_at, reminder_task + seq, {record::task_kind::reminder}});
  for (size_t i = 0; found_ && i < found_->users.size(); ++i)
    if (is_unread(seq, *of, i))
      log_.tell_webhooks(event_type::timer_unread, room_.members.find(found_->users[i])->name,
                         {fact{"seq", seq}}, reminder_id(found_->users[i], seq, of->now.remind_at));
  of->now.reminded = true;
  known_.write(seq);
}

bool reminders::is_unread(seq_t seq, const subject& of, size_t index) const {
  auto user = found_->users[index];
  auto own = std::span{found_->read.results}.subspan(index * reminder_rows, reminder_rows);
  auto box = row_or_empty<record::mailbox>(own[mailbox_row]);
  if (box.is_muted(room_.now.trusted()) || !own[hidden_row].empty()
      || room_.members.current(user) == nullptr || room_.is_forgotten(user))
    return false;
  auto thread = row_or_empty<record::follower>(own[follower_row]);
  return of.apart ? thread.following && thread.read < seq : box.read_seq < seq;
}

} // namespace parley::core
