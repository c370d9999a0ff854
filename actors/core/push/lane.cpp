#include "actors/core/push/lane.hpp"
#include "schema/limits/push_providers.hpp"

namespace parley::core {

push_lane::rank push_lane::rank_of(push_kind x) noexcept {
  if (x == push_kind::test)
    return rank::test;
  return x == push_kind::ring ? rank::ring : rank::other;
}

push_lane::place push_lane::queue(uint64_t number, const push_job& job, time now) {
  if (is_idle() && !is_paused() && !is_throttled())
    progress_at_ = now;
  auto& own = bursts_[job.conversation];
  ++own.unfinished;
  return *queue_.insert({rank_of(job.kind), own.next_position++, number}).first;
}

std::optional<uint64_t> push_lane::overflow() const noexcept {
  if (queue_.size() <= limits::push_lane_queue)
    return std::nullopt;
  return queue_.rbegin()->job;
}

void push_lane::dequeue(const place& at) {
  queue_.erase(at);
}

void push_lane::finish(const place& at, const push_job& job) {
  dequeue(at);
  if (--bursts_.at(job.conversation).unfinished == 0)
    bursts_.erase(job.conversation);
}

bool push_lane::may_send(time now) const noexcept {
  if (queue_.empty() || under_way_ >= limits::push_lane_requests)
    return false;
  if (first_test())
    return true;
  if (is_paused())
    return now >= probe_at_;
  auto& next = *queue_.begin();
  auto is_bulk = next.kind == rank::other && next.position >= limits::notified_members;
  auto reserve = is_bulk ? limit_.limit() * limits::push_lane_reserve_percent / 100 : 0;
  return limit_.allows(under_way_ + reserve, now);
}

void push_lane::on_accepted(time now) noexcept {
  limit_.on_accepted(now);
  progress_at_ = now;
}

bool push_lane::has_backlog(time now) const noexcept {
  return queue_.size() >= limits::push_lane_backlog
         && now < progress_at_ + limits::push_lane_stalled_after;
}

std::optional<uint64_t> push_lane::first_test() const noexcept {
  if (queue_.empty() || queue_.begin()->kind != rank::test)
    return std::nullopt;
  return first();
}

uint64_t push_lane::begin(time now) noexcept {
  ++under_way_;
  limit_.on_start(now);
  probe_at_ = now + limits::push_lane_probe_every;
  return epoch_;
}

bool push_lane::end(uint64_t epoch) noexcept {
  --under_way_;
  return epoch == epoch_;
}

void push_lane::pause(std::string reason, time now) {
  if (!is_paused()) {
    ++epoch_;
    probe_at_ = now + limits::push_lane_probe_every;
  }
  trouble_ = std::move(reason);
}

void push_lane::resume() {
  ++epoch_;
  trouble_.clear();
}

std::optional<push_lane::time> push_lane::next_probe() const noexcept {
  if (queue_.empty() || (!is_paused() && !is_throttled()))
    return std::nullopt;
  return is_paused() ? probe_at_ : limit_.next_probe();
}

} // namespace parley::core
