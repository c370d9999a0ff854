#include "actors/core/push/returned_jobs.hpp"

#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"

#include <algorithm>

namespace parley::core {

void returned_jobs::note(const push_job& job, const push_result& result, const moment& now) {
  auto device = std::hash<std::string>{}(job.to.address);
  if (result.outcome != push_outcome::later) {
    devices_.erase(device);
    return;
  }
  if (devices_.size() >= limits::push_returns_counted && !devices_.contains(device))
    return;
  auto wait = std::max<time>(result.retry_after, limits::push_retry_max);
  devices_[device] = {time{now.wall - job.since}, now.steady + wait + wait / 2}; // With jitter.
}

returned_jobs::time returned_jobs::oldest(time now) {
  std::erase_if(devices_, [now](auto& x) { return x.second.until <= now; });
  time result{};
  for (auto& x : devices_)
    result = std::max(result, x.second.age);
  return result;
}

} // namespace parley::core
