#pragma once

#include "schema/admin.hpp"

#include <nlohmann/json.hpp>

namespace parley {

/// Returns a node's answer as parleyctl and the operator's port give it to programs, or null if it
/// is no answer to a question. The answers of several nodes are a list `nodes`.
nlohmann::json reply_json(const admin::reply_body& x);

} // namespace parley
