#pragma once

#include "tools/parleyctl/options.hpp"

namespace CLI {
class App;
} // namespace CLI

namespace parley::ctl {

/// `backup create` has a running node make one; `list`, `verify` and `restore` need no node.
void add_backup_commands(CLI::App& to, options& out);

} // namespace parley::ctl
