#pragma once

#include "tools/parleyctl/options.hpp"

#include <CLI/CLI.hpp>

namespace parley::ctl {

/// parleyctl push ...
void add_push_commands(CLI::App& to, options& out);

} // namespace parley::ctl
