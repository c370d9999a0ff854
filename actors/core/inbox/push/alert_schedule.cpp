#include "actors/core/inbox/push/alert_schedule.hpp"

#include <algorithm>
#include <tuple>

namespace parley::core {

namespace {

alert_schedule::queue_id queue_of(const record::alerted& x, const record::lack& of) {
  return {of.device, kind_of_push(x, of.need), of.need,
          x.kind == record::alert_kind::ring && of.need == record::need::sound && of.failures == 0};
}

/// Returns 0 if there is none.
time_us first_time_behind(const alert_schedule::by_time& all, time_us after) {
  auto at = all.lower_bound({after + 1, {}});
  return at == all.end() ? 0 : at->first;
}

} // namespace

void alert_schedule::update(conversation_id id, const record::alerted& x) {
  if (auto before = pending_.extract(id))
    remove(id, before.mapped());
  if (x.review_at == 0 && x.lacking.empty())
    return;
  pending_.emplace(id, x);
  if (x.review_at != 0)
    reviews_.emplace(x.review_at, id);
  for (auto& lack : x.lacking)
    if (auto& to = queues_[queue_of(x, lack)]; lack.failures == waits_alone)
      to.delayed.emplace(lack.not_before, id);
    else
      to.ready.emplace(x.changed, id);
}

void alert_schedule::remove(conversation_id id, const record::alerted& x) {
  reviews_.erase({x.review_at, id});
  for (auto& lack : x.lacking) {
    auto key = queue_of(x, lack);
    auto& [ready, delayed] = queues_[key];
    ready.erase({x.changed, id});
    delayed.erase({lack.not_before, id});
    if (ready.empty() && delayed.empty())
      queues_.erase(key);
  }
}

void alert_schedule::clear() {
  pending_.clear();
  reviews_.clear();
  queues_.clear();
}

std::vector<alert_schedule::notification>
alert_schedule::due(time_us now, const std::function<bool(device_id)>& is_free) {
  std::vector<notification> result;
  std::tuple<bool, record::need, time_us> best;
  for (auto& [key, x] : queues_) {
    while (!x.delayed.empty() && x.delayed.begin()->first <= now) {
      auto id = x.delayed.extract(x.delayed.begin()).value().second;
      x.ready.emplace(pending_.at(id).changed, id);
    }
    if (x.ready.empty() || !is_free(key.device) || open_from_(key) > now)
      continue;
    auto [changed, id] = *x.ready.begin();
    std::tuple rank{key.kind == push_kind::ring, key.need, -changed};
    if (result.empty() || result.back().queue.device != key.device)
      result.emplace_back();
    else if (rank <= best)
      continue;
    result.back() = {id, key};
    best = rank;
  }
  return result;
}

time_us alert_schedule::next_time(time_us after) const {
  auto first = first_time_behind(reviews_, after);
  for (auto& [key, x] : queues_) {
    auto opens = std::max<time_us>(open_from_(key), 1);
    auto head = x.ready.empty() ? std::max(opens, x.delayed.begin()->first) : opens;
    auto at = head > after ? head : first_time_behind(x.delayed, after);
    if (at != 0 && (first == 0 || at < first))
      first = at;
  }
  return first;
}

} // namespace parley::core
