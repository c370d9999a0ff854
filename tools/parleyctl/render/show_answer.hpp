#pragma once

#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// Asks the one question of the command line, prints the answer, and returns the exit status.
int ask_and_show(const options& how);

} // namespace parley::ctl
