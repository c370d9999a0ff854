#include "actors/core/settings/issuer_changes.hpp"

#include "schema/limits/logins.hpp"

namespace parley::core {

ec apply(const issuer_end& x, issuer_ends& to, time_us now) {
  auto at = std::ranges::lower_bound(to, x.issuer, {}, &issuer_end::issuer);
  if (at == to.end() || at->issuer != x.issuer)
    to.insert(at, x);
  else if (at->ends != issuer_end::removed
           && (x.ends == issuer_end::removed || x.changed > at->changed))
    *at = x;
  else
    return ec::unchanged;
  constexpr std::chrono::microseconds kept = limits::ended_issuer_kept_for;
  std::erase_if(to, [now, kept](const issuer_end& y) {
    return std::max(y.ends, y.changed) < now - kept.count();
  });
  return ec::none;
}

} // namespace parley::core
