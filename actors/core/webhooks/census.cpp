#include "actors/core/webhooks/census.hpp"

#include "schema/limits/webhooks.hpp"

#include <algorithm>

namespace parley::core {

namespace {

constexpr size_t page_rows = 8 * limits::webhook_page_rows;

time_us older(time_us a, time_us b) {
  return a == 0 || (b != 0 && b < a) ? b : a;
}

} // namespace

census::count census::of(webhook_id id) const {
  auto at = last_.find(id);
  return at == last_.end() ? count{} : at->second;
}

void census::hurry() noexcept {
  std::chrono::microseconds soon = limits::webhook_census_soon;
  due_at_ = std::min(due_at_, begun_at_ + std::max(soon, took_ * limits::webhook_census_share));
}

void census::go_on(const settings_ptr& settings) {
  if (loading_ || !settings || (!running_ && io_.now.steady < due_at_))
    return;
  if (!running_) {
    running_ = tidy_ = true;
    begun_at_ = io_.now.steady;
    due_at_ = never;
    settings_ = settings;
    left_ = io_.led;
  }
  left_ &= io_.led;
  if (unread_.empty() && left_.none())
    return end();
  if (unread_.empty())
    read_shard(next_of(left_, shard_));
  std::vector<query> queries;
  queries.reserve(unread_.size());
  for (auto& [what, range] : unread_)
    queries.push_back({range, page_rows});
  loading_ = true;
  io_.load({}, std::move(queries), [this](const rows* found) {
    loading_ = false;
    if (found != nullptr)
      return take(*found);
    tidy_ = false;
    unread_.clear();
    letters_.clear();
  });
}

void census::read_shard(shard_id x) {
  shard_ = x;
  left_.reset(x.value);
  rooms_woken_ = 0;
  unread_ = {{kind::places, keys::webhook_places(x)},
             {kind::people, keys::person_events(x)},
             {kind::letters, keys::dead_letters(x)},
             {kind::replays, keys::replays(x)}};
}

void census::take(const rows& found) {
  auto page = found.results.begin();
  for (auto [what, range] : std::exchange(unread_, {})) {
    for (auto& x : *page)
      if (what == kind::places)
        take_places(x);
      else if (what != kind::replays)
        take_event(x, what == kind::letters);
      else if (settings_->was_removed({keys::seq_at_end(x.key.bytes())}))
        litter_.erase(x.key);
    if (page->size() == page_rows)
      unread_[what] = behind(*page, range);
    ++page;
  }
  if (unread_.empty())
    end_shard();
  if (!litter_.empty()) {
    tidy_ = false;
    loading_ = true;
    io_.write({}, shard_, std::exchange(litter_, {}), [this](bool) { loading_ = false; });
  }
}

/// A room that is asked forgets the webhooks that were removed.
void census::take_places(const row& x) {
  for (auto& place : decode_places(x.value.bytes()).value_or(std::vector<webhook_place>{})) {
    if (!settings_->was_removed(place.webhook)) {
      note_waiting(place.webhook, place.since);
      continue;
    }
    tidy_ = false;
    if (rooms_woken_++ < limits::webhook_page_rows)
      io_.order(keys::event_of(x.key.bytes()).source, {place_order::verb::ask, {place.webhook}});
  }
}

void census::take_event(const row& x, bool is_letter) {
  constexpr std::chrono::microseconds kept = limits::webhook_events_kept;
  auto named = keys::event_of(x.key.bytes());
  auto time = static_cast<time_us>(named.number);
  if (is_letter)
    time = decode_stored_event(x.value.bytes()).value_or(stored_event{}).refused;
  auto is_over = time + kept.count() <= io_.now.earliest();
  if (is_over && !settings_->was_removed(named.webhook))
    io_.meters.add(&webhook_figures::lost);
  if (is_over || settings_->was_removed(named.webhook))
    litter_.erase(x.key);
  else if (is_letter)
    letters_[named.webhook].emplace_back(time, x.key);
  else
    note_waiting(named.webhook, time);
}

void census::note_waiting(webhook_id id, time_us since) {
  constexpr std::chrono::microseconds patience = limits::webhook_overlooked_after;
  auto& counted = counts_[id];
  ++counted.waiting;
  counted.oldest = older(counted.oldest, since);
  if (std::abs(io_.now.wall - since) >= patience.count()) // The clock may have been set back.
    overlooked_(id, shard_);
}

void census::end_shard() {
  for (auto& [id, all] : std::exchange(letters_, {})) {
    std::ranges::sort(all, std::greater{});
    for (; all.size() > limits::dead_letters_kept; all.pop_back()) {
      litter_.erase(all.back().second);
      io_.meters.add(&webhook_figures::lost);
    }
    counts_[id].failed += all.size();
  }
}

void census::end() {
  running_ = false;
  took_ = io_.now.steady - begun_at_;
  last_ = std::exchange(counts_, {});
  count all;
  for (auto& [id, x] : last_) {
    all.waiting += x.waiting;
    all.oldest = older(all.oldest, x.oldest);
  }
  io_.meters.waits(all.waiting, all.oldest);
  auto is_hurried = std::exchange(due_at_, never) != never;
  std::chrono::microseconds usual = limits::webhook_census_every;
  if (!settings_->webhooks.empty())
    due_at_ = begun_at_ + std::max(usual, took_ * limits::webhook_census_share);
  if (is_hurried || !tidy_ || all.waiting != 0)
    hurry();
}

} // namespace parley::core
