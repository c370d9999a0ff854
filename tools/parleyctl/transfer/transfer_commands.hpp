#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// `import` and `export`, which move conversations as JSON Lines (docs/build/import.md).
void add_transfer_commands(CLI::App& to, options& out);

} // namespace parley::ctl
