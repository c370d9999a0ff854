#pragma once

#include "tools/cli/app.hpp"

namespace parley::cli {

/// Makes each subcommand of `app` read its environment variables only if the command line selects
/// it. By default, CLI11 reads and validates those of all subcommands. Call it after the last
/// option is added.
void read_environment_only_when_selected(CLI::App& app);

} // namespace parley::cli
