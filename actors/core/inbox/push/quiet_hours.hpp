#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/record.hpp"

namespace parley::core {

/// Returns why these are no quiet hours. Empty ones turn them off.
complaint check_quiet_hours(const wire::quiet_hours& x);

/// Returns true if `at` lies within the hours, by the clocks of their zone.
bool is_quiet(const record::quiet_hours& x, time_us at);

} // namespace parley::core
