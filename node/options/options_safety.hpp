#pragma once

#include "node/options/options.hpp"
#include "tools/cli/app.hpp"

namespace parley {

/// An option for a time with a unit, as in 12h or 90d.
void add_period(CLI::App& app, const char* name, uint64_t& seconds, const char* help);

/// Those that keep people safe from each other, and that say how long their data is kept.
void add_safety_options(CLI::App& app, node_options& out);

} // namespace parley
