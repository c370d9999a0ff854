#pragma once

#include "schema/limits/people.hpp"
#include "schema/record.hpp"

#include <chrono>

namespace parley::core {

/// Whether an inbox that reads this row of its contacts now deletes it.
inline bool is_to_forget(const record::contact& x, time_us now) {
  if (x.state == wire::contact_state::contact || x.blocked)
    return false;
  std::chrono::microseconds kept = limits::contact_forgotten_after;
  if (x.state != wire::contact_state::none)
    kept += limits::contact_request_for;
  return now >= x.since + kept.count();
}

} // namespace parley::core
