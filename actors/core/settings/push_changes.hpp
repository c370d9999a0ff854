#pragma once

#include "schema/command.hpp"

// Changes of the push settings, and what operators see of them. No fact has a private key.

namespace parley::core {

/// Copies the values that `x` sets.
void set_app_values(const change_push& x, push_app& to);

/// Makes the change, and returns its result in `shown`. After a refusal `to` is to be dropped, and
/// `shown` has the fact `reason`. The caller has checked the app.
ec apply(const change_push& x, push_settings& to, facts& shown);

facts describe(const push_settings& x);

} // namespace parley::core
