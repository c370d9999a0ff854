#include "actors/core/session/admission_control.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <utility>

namespace parley::core {

admission_control::ticket admission_control::ticket_for(shard_id shard,
                                                        std::string_view tenant) noexcept {
  if (tenant.empty())
    return {shard, 0};
  auto hash = std::hash<std::string_view>{}(tenant);
  return {shard, static_cast<uint16_t>(1 + hash % (limits::tenant_counters - 1))};
}

size_t admission_control::shards_behind() const noexcept {
  return static_cast<size_t>(std::ranges::count_if(limits_, [](auto& x) { return x.load() != 0; }));
}

/// A sender's limit falls as its share of the queue grows, so the queue settles at the limit of the
/// heaviest senders, and those with equal demand get equal shares.
bool admission_control::has_room(ticket x, size_t unanswered) const noexcept {
  auto answered = answered_[x.shard.value].load();
  auto queue = accepted_[x.shard.value].load() - answered;
  auto times_lighter =
    std::max(heaviest_tenant_.load() / (1.0 + of_tenants_[x.tenant].load()), 1.0);
  auto multiple = limits::queue_delay_margin * std::sqrt(times_lighter)
                  + limits::light_connection_headroom / static_cast<double>(1 + unanswered);
  auto limit = limits_[x.shard.value].load();
  return limit == 0 || queue < limit * multiple;
}

void admission_control::update(time now) {
  std::unique_lock lock{mutex_, std::try_to_lock};
  if (!lock || now < sample_at_.load())
    return;
  sample_at_ = now + limits::queue_sampled_every;
  take_sample(now);
  auto max_delay = max_delay_.load();
  auto& queues = latest();
  for (size_t shard = 0; shard < shard_count; ++shard)
    if (queues.queue(shard) >= int32_t{limits::min_queue_per_shard} && max_delay != time{})
      follow_episode(shard, max_delay);
  if (std::exchange(has_limits_, now < last_episode_ends_) || has_limits_)
    set_limits(max_delay);
}

void admission_control::take_sample(time now) {
  auto& x = samples_[samples_taken_++ % samples_.size()];
  x.at = now;
  x.refused = refused();
  for (size_t shard = 0; shard < shard_count; ++shard) {
    x.answered[shard] = answered_[shard].load();
    x.accepted[shard] = accepted_[shard].load();
  }
}

void admission_control::follow_episode(size_t shard, time max_delay) {
  auto& now = latest();
  auto waits_for = [this, &now, shard](time age) {
    auto& then = older_by(age);
    return then.at <= now.at - age
           && static_cast<int32_t>(then.accepted[shard] - now.answered[shard]) > 0;
  };
  auto window = std::min<time>(limits::queue_growth_window, max_delay);
  if (!waits_for(window))
    return;
  auto& current = episodes_[shard];
  if (now.at >= current.ends) {
    auto has_doubled = now.queue(shard) >= 2 * older_by(window).queue(shard);
    if (!has_doubled && !waits_for(max_delay))
      return;
    current.began = now.at - window;
  }
  last_episode_ends_ = current.ends = now.at + limits::queue_limit_kept;
}

/// A shard's rate follows its part of the queue. So each may have the average of those that are
/// behind, or else one that was unlucky would starve.
void admission_control::set_limits(time max_delay) {
  auto is_refusing = latest().refused != older_by(limits::queue_limit_kept).refused;
  auto delay =
    duration_cast<time>(max_delay * (is_refusing ? limits::queue_share_while_refusing : 1));
  std::array<double, shard_count> capacities{};
  size_t behind = 0;
  for (size_t shard = 0; shard < shard_count; ++shard)
    if (latest().at < episodes_[shard].ends) {
      capacities[shard] = answers_within(delay, shard);
      ++behind;
    }
  auto total =
    std::max<double>(std::reduce(capacities.begin(), capacities.end()), limits::min_queue_total);
  follow_refusals(behind == 0 ? 0 : total / std::chrono::duration<double>{delay}.count());
  auto least = std::max<double>(total / static_cast<double>(std::max<size_t>(behind, 1)),
                                limits::min_queue_per_shard);
  uint32_t heaviest = 1;
  for (auto& x : of_tenants_)
    heaviest = std::max(heaviest, x.load());
  heaviest_tenant_ = heaviest;
  for (size_t shard = 0; shard < shard_count; ++shard)
    limits_[shard] = latest().at < episodes_[shard].ends
                       ? static_cast<uint32_t>(std::max(capacities[shard], least))
                       : 0;
}

/// The backlog drains with the passing time. Without a rate, no shard is behind any more.
void admission_control::follow_refusals(double answer_rate) {
  if (answer_rate == 0) {
    refused_backlog_ = time{};
    return;
  }
  auto& before = older_by(limits::queue_sampled_every);
  std::chrono::duration<double> added{static_cast<double>(latest().refused - before.refused)
                                      / (answer_rate * limits::refusals_per_answer)};
  auto backlog = refused_backlog() + duration_cast<time>(added) - (latest().at - before.at);
  refused_backlog_ = std::clamp<time>(backlog, {}, limits::longest_overload_pause);
}

/// The time before the episode counts if its rate was higher, so a short stall refuses nothing.
double admission_control::answers_within(time delay, size_t shard) const {
  auto now = latest().at;
  return std::max(answers_per_second(shard, now - episodes_[shard].began),
                  answers_per_second(shard, now))
         * std::chrono::duration<double>{delay}.count();
}

double admission_control::answers_per_second(size_t shard, time window) const {
  auto& then = older_by(window);
  std::chrono::duration<double> passed = latest().at - then.at;
  return (latest().answered[shard] - then.answered[shard]) / passed.count();
}

const admission_control::sample& admission_control::latest() const noexcept {
  return samples_[(samples_taken_ - 1) % samples_.size()];
}

/// Returns the newest sample that is so much older than the latest, or else the oldest one.
const admission_control::sample& admission_control::older_by(time age) const noexcept {
  auto oldest = samples_taken_ - std::min(samples_taken_, samples_.size());
  auto index = samples_taken_ - 1;
  while (index > oldest && samples_[index % samples_.size()].at > latest().at - age)
    --index;
  return samples_[index % samples_.size()];
}

} // namespace parley::core
