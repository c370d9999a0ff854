#pragma once

#include "tools/parleyctl/options.hpp"

#include <CLI/CLI.hpp>

namespace parley::ctl {

/// parleyctl webhook ...
void add_webhook_commands(CLI::App& to, options& out);

} // namespace parley::ctl
