#include "actors/core/inbox/tenants/file_quota.hpp"

#include "actors/core/writer/tenant_usage.hpp"
#include "schema/tenants.hpp"

#include <utility>

namespace parley::core {

void file_quota::check(const std::string& tenant, uint64_t bytes, taker then) {
  if (tenant.empty() || state_.format < record::format_with_lifecycle)
    return then(ec::none);
  std::erase_if(known_, [now = state_.now.steady](const auto& x) {
    return x.second.waiting.empty() && now >= x.second.until;
  });
  auto [at, is_new] = known_.try_emplace(tenant);
  if (!is_new && at->second.waiting.empty())
    return then(verdict_on(at->second, bytes));
  at->second.waiting.emplace_back(bytes, std::move(then));
  if (is_new)
    read(tenant);
}

void file_quota::expire() noexcept {
  for (auto& [tenant, x] : known_)
    x.until = {};
}

/// A service without a tenant has no policy of the request's one, so the row is read.
void file_quota::read(const std::string& tenant) {
  io_.load_elsewhere({query::of_row(keys::tenant(tenant_owner(tenant)))}, [this, tenant](
                                                                            const rows& found) {
    if (found.code != ec::none)
      return learn(tenant, usage_unknown, 0, 0);
    uint64_t quota = 0;
    for (auto& x : found.results[0])
      quota = record::decode<record::tenant>(x.value.bytes())
                .value_or(record::tenant{})
                .quotas.file_bytes;
    if (quota == 0)
      return learn(tenant, ec::none, 0, 0);
    read_account_usage(io_, tenant_tag(tenant), [this, tenant, quota](const auto& sums) {
      learn(tenant, sums ? ec::none : usage_unknown, quota, sums ? file_bytes_in(sums->total) : 0);
    });
  });
}

void file_quota::learn(const std::string& tenant, complaint failure, uint64_t quota,
                       uint64_t used) {
  tenant_files now{std::move(failure), quota, used};
  if (now.failure == ec::none)
    now.until = state_.now.steady + limits::policy_fresh_for;
  auto before = std::exchange(known_.at(tenant), now);
  for (auto& [bytes, then] : before.waiting)
    then(verdict_on(now, bytes));
}

complaint file_quota::verdict_on(const tenant_files& x, uint64_t bytes) {
  if (x.failure != ec::none || x.quota == 0 || x.used + bytes <= x.quota)
    return x.failure;
  return {ec::quota_exceeded, over_quota("max_file_bytes", x.quota)};
}

} // namespace parley::core
