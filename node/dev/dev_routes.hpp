#pragma once

#include "actors/core/web/http_answer.hpp"
#include "node/dev/captures.hpp"
#include "node/dev/movable_clock.hpp"
#include "node/http/operator_routes.hpp"

namespace parley {

/// Answers a call below /v1/dev/ whose key has been checked. Blocks, and throws wire::bad_json.
core::http_answer answer_dev_call(const operator_call& x, captures& seen, movable_clock& clock);

} // namespace parley
