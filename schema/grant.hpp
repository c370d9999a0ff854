#pragma once

#include "schema/ids.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

// A login lasts only as long as what granted it. An API key issues tokens under a random number,
// its issuer, which a successor can share. The cluster's settings list the issuers that end, so a
// user's inbox checks a token without reading another shard (decision 128).

namespace parley {

struct grant {
  uint64_t issuer = 0; ///< 0: no API key has issued it.
  time_us ends = 0;    ///< 0: it has no end of its own.

  friend bool operator==(const grant&, const grant&) = default;
};

struct issuer_end {
  /// The end of an issuer that has no key any more. It is final, and past on every clock.
  static constexpr time_us removed = 1;

  uint64_t issuer = 0;
  time_us ends = 0;    ///< 0: never, because the expiry of its key was removed.
  time_us changed = 0; ///< Orders the changes of one issuer.
};

/// Sorted by issuer.
using issuer_ends = std::vector<issuer_end>;

/// Returns true if the grant or its issuer has ended at `time`. `issuers` may be null.
inline bool has_ended(const grant& x, const issuer_ends* issuers, time_us time) {
  auto is_past = [time](time_us end) { return end != 0 && end <= time; };
  if (is_past(x.ends))
    return true;
  if (x.issuer == 0 || issuers == nullptr)
    return false;
  auto at = std::ranges::lower_bound(*issuers, x.issuer, {}, &issuer_end::issuer);
  return at != issuers->end() && at->issuer == x.issuer && is_past(at->ends);
}

} // namespace parley
