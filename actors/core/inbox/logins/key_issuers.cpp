#include "actors/core/inbox/logins/key_issuers.hpp"

#include "actors/core/jobs/orders.hpp"
#include "schema/identity.hpp"

#include <map>

namespace parley::core {

namespace {

/// An issuer lasts as long as any of its keys.
std::map<uint64_t, time_us> ends_of_issuers(const std::vector<record::api_key>& keys) {
  std::map<uint64_t, time_us> result;
  for (auto& x : keys)
    if (x.issuer != 0)
      result[x.issuer] = std::max(result[x.issuer], x.expires == 0 ? wire::for_ever : x.expires);
  return result;
}

record::outbox order_to_end(uint64_t issuer, time_us end) {
  auto result = order_for(nobody_in({0}), record::job_order::verb::end_issuer, {});
  result.order.number = issuer;
  result.order.time = end == wire::for_ever ? 0 : end;
  return result;
}

} // namespace

bool assign_issuer(const inbox_state& state, record::api_key& x) {
  if (x.issuer != 0 || !can_issue_tokens(x) || state.format < record::format_with_safe_defaults)
    return false;
  x.issuer = random_number() | 1;
  return true;
}

std::function<void()> follow_keys(inbox_state& state, const std::vector<record::api_key>& before,
                                  effect& change) {
  for (auto& x : state.account->keys)
    if (!can_issue_tokens(x))
      x.issuer = 0;
  auto earlier = ends_of_issuers(before);
  auto ends = ends_of_issuers(state.account->keys);
  for (auto& [issuer, end] : earlier)
    ends.emplace(issuer, issuer_end::removed);
  std::vector<record::outbox> orders;
  for (auto& [issuer, end] : ends)
    if (end != earlier.emplace(issuer, wire::for_ever).first->second)
      orders.push_back(order_to_end(issuer, end));
  return put_outbox(state, std::move(orders), change);
}

} // namespace parley::core
