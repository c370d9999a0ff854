#include "actors/core/shard/timer_watch.hpp"

#include "schema/limits/engine.hpp"
#include "schema/limits/rich.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

void lower(std::optional<key>& x, const key& to) {
  x = x ? std::min(*x, to) : to;
}

} // namespace

void timer_watch::lead(moment now) {
  expect(0, now);
}

void timer_watch::rest() {
  ++token_;
  next_ = reading_ = std::nullopt;
  look_at_ = never;
}

void timer_watch::expect(time_us at, moment now) {
  lower(next_, keys::timers(shard_, at, at).from);
  if (!reading_)
    plan(now);
}

void timer_watch::tick(moment now, actions& out) {
  if (now.steady < look_at_)
    return;
  if (auto lost = std::exchange(reading_, std::nullopt))
    lower(next_, *lost);
  if (!next_ || keys::time_of_timer(next_->bytes()) > now.earliest())
    return plan(now);
  reading_ = std::exchange(next_, std::nullopt);
  auto later = keys::timers(shard_, now.earliest() + 1, INT64_MAX);
  out.loads.push_back(
    {shard_, ++token_, {{{*reading_, later.from}, limits::timer_wakes_per_second}, {later, 1}}});
  look_at_ = now.steady + limits::ask_again_after;
}

std::vector<keys::timer_owner> timer_watch::answered(const rows& found, moment now) {
  if (found.token != token_ || found.code != ec::none || !reading_)
    return {};
  reading_.reset();
  auto& due = found.results[0];
  if (due.size() == limits::timer_wakes_per_second)
    lower(next_, behind(due, {}).from);
  for (auto& x : found.results[1])
    lower(next_, x.key);
  constexpr std::chrono::microseconds second = std::chrono::seconds{1};
  not_before_ = now.steady + second * due.size() / limits::timer_wakes_per_second;
  plan(now);
  std::vector<keys::timer_owner> result;
  result.reserve(due.size());
  for (auto& x : due)
    result.push_back(keys::owner_of_timer(x.key.bytes()));
  return result;
}

void timer_watch::plan(moment now) {
  look_at_ =
    next_ ? std::max(not_before_, now.look_at_task(keys::time_of_timer(next_->bytes()))) : never;
}

} // namespace parley::core
