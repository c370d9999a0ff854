#pragma once

#include "actors/core/session/request_check.hpp"
#include "schema/wire.hpp"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>
#include <vector>

// A route that changes several fields makes one request for each. All fields are checked before the
// first request, so a wrong value changes nothing. If a request is refused all the same, for
// example for lack of a role, the refusal lists the fields that were changed in `done`.

namespace parley::core {

class http_call;

struct change_step {
  std::vector<std::string> names; ///< The fields of the body that it changes.
  std::string_view member;
  nlohmann::json fields;
  bool is_skipped_if_unsupported = false;
};

using after_changes = std::function<void(const wire::server_body& last_answer)>;

// These return false if they have refused the call.
bool has_only_known_fields(http_call& x);
bool check_steps(http_call& x, const std::vector<change_step>& steps);

/// There must be at least one step.
void run_steps(http_call& x, std::vector<change_step> steps, after_changes then);

/// Refuses a call that has no step, or a wrong one.
void check_and_run_steps(http_call& x, std::vector<change_step> steps, after_changes then);

/// Refuses the call before anything has changed.
void refuse_whole(http_call& x, const complaint& why);
void refuse_unknown(http_call& x, const std::string& name);

} // namespace parley::core
