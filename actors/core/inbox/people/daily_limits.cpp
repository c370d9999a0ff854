#include "actors/core/inbox/people/daily_limits.hpp"

#include "schema/identity.hpp"
#include "schema/limits/safety.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

namespace parley::core {

daily_limits::daily_limits(inbox_state& state, inbox_io& io, presence& people)
    : state_(state), io_(io), people_(people) {
  // nop
}

void daily_limits::count(const check_user& x, user_checked answer) {
  if (x.report.conversation)
    return with_reports([this, x, answer] {
      effect change;
      auto allowed = count_report(x.report, change);
      tell(x, answer, allowed, std::move(change));
    });
  effect change;
  auto allowed = !state_.account || count_strangers(x.reaches, change);
  tell(x, answer, allowed, std::move(change));
}

/// Also without rows, as an answer from memory: another node may lead, and know more.
void daily_limits::tell(const check_user& x, user_checked answer, bool allowed, effect change) {
  answer.counted = x.digest();
  if (!allowed)
    answer.wait_ms = static_cast<uint32_t>(until_next_day(state_.now.trusted()) / 1000 + 1);
  io_.commit(std::move(change),
             [this, to = x.asker, answer] { state_.out->rooms.push_back({to, answer}); });
}

// -- strangers ------------------------------------------------------------------------------

bool daily_limits::is_new(user_id other) {
  auto known = people_.find(other);
  return other != state_.id && (known == nullptr || !known->contact)
         && !state_.list.contains(direct_conversation(state_.id, other));
}

bool daily_limits::count_strangers(const std::vector<user_id>& reaches, effect& change) {
  if (!state_.is_open())
    return reaches.empty();
  constexpr std::chrono::microseconds new_for = limits::new_account_for;
  auto& account = *state_.account;
  auto now = state_.now.trusted();
  auto most =
    now < account.created + new_for.count() ? state_.strangers.at_first : state_.strangers.later;
  if (!account.registered || most == 0)
    return true;
  auto today = day_of(now) > account.reached_on ? std::vector<uint64_t>{} : account.reached;
  auto before = today.size();
  for (auto user : reaches)
    if (std::ranges::count(today, user.low) == 0 && is_new(user))
      today.push_back(user.low);
  if (today.size() == before || today.size() > most)
    return today.size() == before;
  account.reached = std::move(today);
  account.reached_on = std::max(account.reached_on, day_of(now));
  change = state_.account_row();
  return true;
}

// -- reports --------------------------------------------------------------------------------

void daily_limits::with_reports(std::function<void()> then) {
  if (reports_)
    return then();
  io_.load({{keys::with_prefix(keys::reports_made(state_.id))}},
           [this, then = std::move(then)](const rows& found) {
             record::reports_made read;
             for (auto& row : found.results[0])
               read = record::decode<record::reports_made>(row.value.bytes()).value_or(read);
             if (!reports_) // Else it is newer.
               reports_ = std::make_unique<record::reports_made>(std::move(read));
             then();
           });
}

bool daily_limits::count_report(record::report_made x, effect& change) {
  x.time = state_.now.trusted();
  auto& all = reports_->all;
  size_t today = 0;
  for (auto& y : all) {
    if (day_of(y.time) < day_of(x.time))
      continue;
    if (y.conversation == x.conversation && y.seq == x.seq)
      return true;
    ++today;
  }
  if (today >= limits::reports_per_day)
    return false;
  if (all.size() >= limits::reports_remembered)
    all.erase(all.begin());
  all.push_back(std::move(x));
  change.put(keys::reports_made(state_.id), record::encode(*reports_));
  return true;
}

void daily_limits::decide(const waiting_request& x, const wire::list_reports&) {
  with_reports([this, x] {
    wire::reports result;
    for (auto& y : reports_->all) {
      auto of_user = y.conversation == reports_of(user_of(y.user), state_.tenant());
      result.all.push_back(
        {y.time, of_user ? conversation_id{} : y.conversation, y.seq, y.user, y.reason});
    }
    io_.answer_from_memory(x, std::move(result));
  });
}

} // namespace parley::core
