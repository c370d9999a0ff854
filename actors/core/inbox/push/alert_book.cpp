#include "actors/core/inbox/push/alert_book.hpp"

#include "actors/core/timeline/timer_rows.hpp"
#include "schema/limits/delivery.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// A due time that has always passed.
constexpr time_us due_at_once = 1;

} // namespace

/// A new ring does not wait for the device's backoff.
alert_book::alert_book(inbox_state& state, inbox_io& io, provider_limit allowed_from)
    : state_(state), io_(io),
      schedule_([this, allowed_from = std::move(allowed_from)](const alert_schedule::queue_id& x) {
        return std::max(x.is_new_ring ? 0 : courses_[x.device].not_before,
                        allowed_from(x.device, x.kind));
      }) {
  // nop
}

// -- reading ----------------------------------------------------------------------------------

void alert_book::add_queries(const inbox_state& state, std::vector<query>& to) {
  to.push_back({keys::tasks(state.id, 0, INT64_MAX)});
  if (!state.list.indexed)
    return;
  to.push_back(alert_summary::query_of(state.id));
  if (state.list.size() <= limits::conversations_at_once)
    for (auto& [id, x] : state.list)
      to.push_back(query::of_row(keys::alerted(state.id, id)));
}

void alert_book::load(std::span<const std::vector<row>> found, const std::function<void()>& then) {
  for (auto& x : found[0])
    timer_ = keys::time_of_timer(x.key.bytes());
  if (state_.list.indexed)
    stored_ = alert_summary::in(found[1]);
  if (stored_.reviews_all != 0)
    marks_from_.emplace();
  is_partial_ =
    stored_.epoch != 0 && stored_.epoch == state_.epoch && found.size() == 2 + state_.list.size();
  if (!is_partial_)
    return read_all(then);
  badge_ = stored_.badge;
  thread_badge_ = stored_.thread_badge;
  shown_ = stored_.shown;
  unread_due_ = timer_;
  for (auto& one : found.subspan(2))
    take(one);
  then();
}

void alert_book::take(const std::vector<row>& found) {
  for (auto& x : found) {
    auto id = keys::conversation_at_end(x.key.bytes());
    if (all_.contains(id) || erased_.contains(id))
      continue;
    auto read = record::decode<record::alerted>(x.value.bytes()).value_or(record::alerted{});
    schedule_.update(id, read);
    for (auto& lack : read.lacking)
      if (auto& known = courses_[lack.device]; lack.failures != waits_alone && !known.has_new_token
                                               && lack.not_before > known.not_before)
        known = {lack.failures, lack.not_before};
    all_[id] = {read, read.share, read.shown != 0, read.thread_share};
  }
}

void alert_book::read_all(const std::function<void()>& then) {
  is_busy_ = true;
  auto finish = [this, then] {
    is_busy_ = is_partial_ = false;
    checks_timer_ = timer_ != 0;
    unread_due_ = 0;
    erased_.clear();
    badge_ = thread_badge_ = shown_ = 0;
    for (auto& [id, x] : all_) {
      badge_ += x.share;
      thread_badge_ += x.thread_share;
      shown_ += x.shown ? 1 : 0;
    }
    then();
  };
  io_.read_pages(
    keys::alerted(state_.id), [this](const std::vector<row>& page) { take(page); }, finish);
}

void alert_book::doubt_timer() noexcept {
  unread_due_ = std::min(unread_due_, due_at_once);
}

/// Pending entries on disk may rank before those in memory, and have the devices' backoff.
bool alert_book::go_on(bool has_notes) {
  auto lacks_pending =
    unread_due_ != 0 && (unread_due_ <= state_.now.trusted() || has_notes || !schedule_.empty());
  if (is_partial_
      && (lacks_pending || marks_from_ || erased_.size() > limits::conversations_at_once)
      && !is_busy_)
    read_all([] {});
  if (is_partial_)
    return !is_busy_;
  if (marks_from_ && !is_busy_)
    mark_batch();
  if (effect change; std::exchange(checks_timer_, false)) {
    put_timer(change);
    if (!change.empty())
      io_.commit_in_background(std::move(change), [] {});
  }
  effect summary;
  put_summary(summary);
  if (!summary.empty())
    io_.write_droppable(std::move(summary));
  return !marks_from_;
}

// -- entries ----------------------------------------------------------------------------------

record::alerted* alert_book::find(conversation_id id) {
  auto at = all_.find(id);
  return at == all_.end() ? nullptr : &at->second.row;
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

// -- writing ----------------------------------------------------------------------------------

void alert_book::write(conversation_id id, std::function<void()> then) {
  effect change;
  put(id, change);
  put_summary(change);
  put_timer(change);
  io_.commit(std::move(change), std::move(then));
}

void alert_book::put(conversation_id id, effect& to) {
  auto& [x, share, shown, thread_share] = all_[id];
  badge_ = badge_ + x.share - std::exchange(share, x.share);
  thread_badge_ = thread_badge_ + x.thread_share - std::exchange(thread_share, x.thread_share);
  shown_ = shown_ + (x.shown != 0 ? 1 : 0) - (std::exchange(shown, x.shown != 0) ? 1 : 0);
  schedule_.update(id, x);
  if (schedule_.contains(id) || x.noted != 0 || x.shown != 0 || x.share != 0 || x.thread_share != 0)
    return to.put(keys::alerted(state_.id, id), record::encode(x));
  to.erase(keys::alerted(state_.id, id));
  all_.erase(id);
  if (is_partial_)
    erased_.insert(id);
}

/// The summary is erased together with the index.
void alert_book::put_summary(effect& to) {
  alert_summary now;
  if (state_.list.indexed && state_.is_open() && (is_partial_ || !all_.empty()))
    now = {badge_, shown_, marks_from_ ? 1u : 0u, state_.epoch, thread_badge_};
  if (state_.list.indexed)
    now.put(state_.id, stored_, to);
  stored_ = now;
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
  alert_summary{}.put(state_.id, std::exchange(stored_, {}), to); // The write may be split.
  for (auto& [id, x] : state_.list)
    if (x.box.left == 0) { // Also one that seems read: news of its head may have been lost.
      at(id) = {.changed = now, .review_at = now, .uncounted = true};
      put(id, to);
    }
  put_timer(to);
  put_summary(to);
}

void alert_book::review_all() {
  if (!is_partial_ && all_.empty())
    return;
  marks_from_.emplace();
  if (!state_.writes_fail)
    mark_batch();
}

/// Without an index, nothing on disk could tell a later life of further batches.
void alert_book::mark_batch() {
  effect change;
  if (!is_partial_) {
    auto now = state_.now.trusted();
    auto at = all_.lower_bound(marks_from_.value_or(conversation_id{}));
    for (auto left = state_.list.indexed ? limits::conversations_at_once : all_.size();
         at != all_.end() && left != 0; ++at, --left)
      if (auto& due = at->second.row.review_at; due == 0 || due > now) {
        due = now;
        put(at->first, change);
      }
    marks_from_ = at == all_.end() ? std::nullopt : std::optional{at->first};
    is_busy_ = true;
  }
  put_summary(change);
  put_timer(change);
  io_.commit(std::move(change), [this, has_marked = !is_partial_] { is_busy_ &= !has_marked; });
}

/// The summary comes first, because the write may be split.
void alert_book::clear(effect& in) {
  if (is_partial_) {
    unread_due_ = due_at_once;
    return put_timer(in);
  }
  auto entries = std::exchange(all_, {});
  badge_ = thread_badge_ = shown_ = 0;
  marks_from_.reset();
  schedule_.clear();
  put_summary(in);
  for (auto& [id, x] : entries)
    in.erase(keys::alerted(state_.id, id));
  put_timer(in);
}

// -- sums -------------------------------------------------------------------------------------

uint32_t alert_book::badge(bool with_threads) const {
  return static_cast<uint32_t>(
    std::min<uint64_t>(badge_ + (with_threads ? thread_badge_ : 0), INT32_MAX));
}

bool alert_book::shows_other_than(conversation_id id) const {
  auto own = all_.find(id);
  return shown_ > (own != all_.end() && own->second.shown ? 1 : 0);
}

time_us alert_book::next_time(time_us after) const {
  auto first = schedule_.next_time(after);
  auto own = marks_from_ ? due_at_once : unread_due_;
  return own > after && (first == 0 || own < first) ? own : first;
}

} // namespace parley::core
