#pragma once

#include "schema/fact.hpp"

#include <nlohmann/json.hpp>

namespace parley {

/// An object with a member for each; lists are arrays, and `NAME_count` says how many
/// there are if some are left out. Times are microseconds, sizes bytes.
nlohmann::json facts_json(const facts& x);

} // namespace parley
