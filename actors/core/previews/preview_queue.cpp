#include "actors/core/previews/preview_queue.hpp"

#include "schema/limits/previews.hpp"

#include <algorithm>

namespace parley::core {

bool preview_queue::add(preview_job x, std::chrono::microseconds now) {
  if (waiting_.size() >= limits::links_waiting)
    return false;
  forget_idle_tenants(now);
  auto& own = tenants_[x.tenant];
  if (own.waiting >= limits::tenant_links_waiting
      || !own.taken.take(per_second(limits::tenant_links_per_second), now))
    return false;
  ++own.waiting;
  waiting_.push_back(std::move(x));
  return true;
}

std::optional<preview_job> preview_queue::start_next() {
  if (under_way_ >= limits::links_fetched)
    return std::nullopt;
  auto at = std::ranges::find_if(waiting_, [this](const preview_job& x) {
    return tenants_.at(x.tenant).under_way < limits::tenant_links_fetched;
  });
  if (at == waiting_.end())
    return std::nullopt;
  auto job = std::move(*at);
  waiting_.erase(at);
  auto& own = tenants_.at(job.tenant);
  --own.waiting;
  ++own.under_way;
  ++under_way_;
  return job;
}

void preview_queue::finish(const preview_job& x) {
  --tenants_.at(x.tenant).under_way;
  --under_way_;
}

void preview_queue::forget_idle_tenants(std::chrono::microseconds now) {
  if (tenants_.size() <= sweep_at_)
    return;
  std::erase_if(tenants_, [now](const auto& x) {
    return x.second.waiting + x.second.under_way == 0 && x.second.taken.forgotten_at() <= now;
  });
  sweep_at_ = 2 * tenants_.size();
}

} // namespace parley::core
