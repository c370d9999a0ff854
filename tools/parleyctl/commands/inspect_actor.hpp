#pragma once

#include "schema/admin/actor_rows.hpp"
#include "tools/parleyctl/options.hpp"

#include <cstddef>
#include <string>

// `inspect` for a row of `actors` or `top`.

namespace parley::ctl {

/// Asks the actor of a row for its state. Returns the fact `state`, or `no-state` with the reason.
fact ask_for_state(const options& how, std::string_view key, const fact& row);

/// Returns the row and that fact as text.
std::string actor_lines(const fact& row, const fact& state, size_t width);

/// Finds the actor's row at its node, and prints it with its state.
int inspect_actor(const options& how, const admin::actor_reference& actor);

} // namespace parley::ctl
