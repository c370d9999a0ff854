#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// parleyctl webhook ...
void add_webhook_commands(CLI::App& to, options& out);

} // namespace parley::ctl
