#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// `erase message`, `file` and `user`: order it, and wait until it is hidden and erased.
void add_erase_commands(CLI::App& to, options& out);

} // namespace parley::ctl
