#include "actors/core/inbox/push/alert_book.hpp"

#include "actors/core/timeline/timer_rows.hpp"

#include <algorithm>

namespace parley::core {

namespace {

bool is_pending(const record::alerted& x) {
  return x.review_at != 0 || !x.lacking.empty();
}

} // namespace

void alert_book::load(const std::vector<row>& tasks, const std::function<void()>& then) {
  for (auto& x : tasks)
    timer_ = keys::time_of_timer(x.key.bytes());
  auto take = [this](const std::vector<row>& page) {
    for (auto& x : page) {
      auto id = keys::conversation_at_end(x.key.bytes());
      auto& entry = all_[id] =
        record::decode<record::alerted>(x.value.bytes()).value_or(record::alerted{});
      if (is_pending(entry))
        pending_.insert(id);
      for (auto& lack : entry.lacking)
        if (auto& known = courses_[lack.device];
            lack.failures != waits_alone && lack.not_before > known.not_before)
          known = {lack.failures, lack.not_before};
    }
  };
  io_.read_pages(keys::alerted(state_.id), take, then);
}

record::alerted* alert_book::find(conversation_id id) {
  auto at = all_.find(id);
  return at == all_.end() ? nullptr : &at->second;
}

std::vector<conversation_id> alert_book::ids() const {
  std::vector<conversation_id> result;
  result.reserve(all_.size());
  for (auto& [id, x] : all_)
    result.push_back(id);
  return result;
}

void alert_book::add_lack(conversation_id id, device_id device, record::need what) {
  auto& all = at(id).lacking;
  auto known = std::ranges::find(all, device, &record::lack::device);
  auto& of_device = courses_[device];
  if (of_device.sending == id)
    of_device.again = std::max(of_device.again.value_or(what), what);
  if (known == all.end())
    all.push_back({device, what, 0, of_device.not_before});
  else if (known->failures == waits_alone)
    *known = {device, std::max(known->need, what), 0, of_device.not_before};
  else
    *known = {device, std::max(known->need, what),
              what == record::need::sound ? uint8_t{0} : known->failures, known->not_before};
}

time_us alert_book::due(const record::alerted& x, const record::lack& of) const {
  auto known = courses_.find(of.device);
  auto is_new_ring =
    x.kind == record::alert_kind::ring && of.need == record::need::sound && of.failures == 0;
  return std::max<time_us>({known == courses_.end() || is_new_ring ? 0 : known->second.not_before,
                            of.failures == waits_alone ? of.not_before : 0, allowed_from_(x, of),
                            1});
}

// -- writing ----------------------------------------------------------------------------------

void alert_book::write(conversation_id id, std::function<void()> then) {
  effect change;
  put(id, change);
  put_timer(change);
  io_.commit(std::move(change), std::move(then));
}

void alert_book::put(conversation_id id, effect& to) {
  auto& x = at(id);
  if (is_pending(x))
    pending_.insert(id);
  else
    pending_.erase(id);
  if (is_pending(x) || x.noted != 0 || x.shown != 0 || x.share != 0)
    return to.put(keys::alerted(state_.id, id), record::encode(x));
  to.erase(keys::alerted(state_.id, id));
  all_.erase(id);
}

/// A timer that is due stays as it is while there is work, so most writes do not move it.
void alert_book::put_timer(effect& to) {
  auto now = state_.now.trusted();
  auto next = next_time();
  if (next != 0 && next <= now)
    next = timer_ != 0 && timer_ <= now ? timer_ : now;
  if (next == timer_)
    return;
  timer_rows timers{state_.id, timer_};
  if (timer_ != 0)
    timers.erase({timer_}, to);
  std::ignore = timers.advance({}, 0, to);
  if (next != 0)
    std::ignore = timers.add({next, 0, {record::task_kind::notify}}, to);
}

void alert_book::put_uncounted(effect& to) {
  auto now = state_.now.trusted();
  for (auto& [id, x] : state_.list)
    if (x.box.left == 0) { // Also one that seems read: news of its head may have been lost.
      at(id) = {.changed = now, .review_at = now, .uncounted = true};
      put(id, to);
    }
  put_timer(to);
}

void alert_book::clear(effect& in) {
  for (auto& [id, x] : std::exchange(all_, {}))
    in.erase(keys::alerted(state_.id, id));
  pending_.clear();
  put_timer(in);
}

// -- sums -------------------------------------------------------------------------------------

uint32_t alert_book::badge() const {
  uint64_t sum = 0;
  for (auto& [id, x] : all_)
    sum += x.share;
  return static_cast<uint32_t>(std::min<uint64_t>(sum, INT32_MAX));
}

bool alert_book::shows_other_than(conversation_id id) const {
  return std::ranges::any_of(all_, [id](auto& x) { return x.first != id && x.second.shown != 0; });
}

time_us alert_book::next_time(time_us after) const {
  time_us first = 0;
  auto take = [&first, after](time_us at) {
    if (at > after && (first == 0 || at < first))
      first = at;
  };
  for (auto id : pending_) {
    auto& x = all_.at(id);
    take(x.review_at);
    for (auto& lack : x.lacking)
      take(due(x, lack));
  }
  return first;
}

} // namespace parley::core
