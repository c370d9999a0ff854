#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// Adds `operator` with its commands, and `dashboard`.
void add_operator_commands(CLI::App& to, options& out);

} // namespace parley::ctl
