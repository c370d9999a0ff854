#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// `health` asks the port for monitoring, so it needs no key: for containers without curl.
void add_health(CLI::App& to, options& out);

} // namespace parley::ctl
