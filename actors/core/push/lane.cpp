#include "actors/core/push/lane.hpp"
#include "schema/limits/push.hpp"

namespace parley::core {

push_lane::rank push_lane::rank_of(push_kind x) noexcept {
  if (x == push_kind::test)
    return rank::test;
  return x == push_kind::ring ? rank::ring : rank::other;
}

std::optional<uint64_t> push_lane::queue(uint64_t job, push_kind kind) {
  queue_.emplace(rank_of(kind), job);
  if (queue_.size() <= limits::push_lane_queue)
    return std::nullopt;
  return queue_.extract(std::prev(queue_.end())).value().second;
}

void push_lane::remove(uint64_t job, push_kind kind) {
  queue_.erase({rank_of(kind), job});
}

bool push_lane::may_send(time now) const noexcept {
  return !queue_.empty() && under_way_ < limits::push_lane_requests
         && (!is_paused() || now >= probe_at_ || first_test());
}

std::optional<uint64_t> push_lane::first_test() const noexcept {
  if (queue_.empty() || queue_.begin()->first != rank::test)
    return std::nullopt;
  return first();
}

uint64_t push_lane::begin(time now) noexcept {
  ++under_way_;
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
  return is_paused() && !queue_.empty() ? std::optional{probe_at_} : std::nullopt;
}

} // namespace parley::core
