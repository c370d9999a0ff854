#include "actors/core/telemetry/tenant_traffic.hpp"

#include "schema/limits/policy.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace parley {

void tenant_traffic::advance(time now) {
  if (now < ends_at_)
    return;
  previous_ = std::exchange(current_, {});
  if (now >= ends_at_ + limits::tenant_traffic_window)
    previous_.clear();
  ends_at_ = now + limits::tenant_traffic_window;
}

/// A full table drops its quieter half.
void tenant_traffic::add(std::string_view tenant, uint64_t requests, uint64_t failures, time now) {
  std::lock_guard guard{mutex_};
  advance(now);
  auto at = current_.find(tenant);
  if (at == current_.end() && current_.size() >= limits::watched_tenants) {
    auto weight = [](const window::value_type& x) { return x.second.requests + x.second.failures; };
    std::vector<uint64_t> weights;
    std::ranges::transform(current_, std::back_inserter(weights), weight);
    auto median = weights.begin() + std::ssize(weights) / 2;
    std::ranges::nth_element(weights, median);
    std::erase_if(current_, [&](const auto& x) { return weight(x) <= *median; });
    at = current_.end();
  }
  if (at == current_.end())
    at = current_.emplace(tenant, counts{}).first;
  at->second.requests += requests;
  at->second.failures += failures;
}

facts tenant_traffic::describe(time now) {
  std::unique_lock lock{mutex_};
  advance(now);
  auto both = previous_;
  for (auto& [tenant, x] : current_) {
    both[tenant].requests += x.requests;
    both[tenant].failures += x.failures;
  }
  lock.unlock();
  std::vector<std::pair<std::string, counts>> all{both.begin(), both.end()};
  auto first_by = [&all](std::string_view name, uint64_t counts::* what) {
    std::ranges::stable_sort(all, std::greater{}, [what](auto& x) { return x.second.*what; });
    facts first;
    for (auto& [tenant, x] : all)
      if (x.*what != 0 && first.size() < limits::shown_tenants) // Failures are counted sooner.
        first.push_back(
          {"tenant",
           tenant,
           {{"requests", std::max(x.requests, x.failures)}, {"failures", x.failures}}});
    fact::list count{first.size()};
    return fact{name, count, std::move(first)};
  };
  return {first_by("busiest", &counts::requests), first_by("failing", &counts::failures)};
}

} // namespace parley
