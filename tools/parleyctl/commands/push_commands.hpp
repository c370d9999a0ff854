#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// parleyctl push ...
void add_push_commands(CLI::App& to, options& out);

} // namespace parley::ctl
