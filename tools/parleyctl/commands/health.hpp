#pragma once

#include "tools/parleyctl/options.hpp"

#include <CLI/CLI.hpp>

namespace parley::ctl {

/// `health` asks the port for monitoring, so it needs no key: for containers without curl.
void add_health(CLI::App& to, options& out);

} // namespace parley::ctl
