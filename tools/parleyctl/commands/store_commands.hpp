#pragma once

#include "tools/parleyctl/options.hpp"

namespace CLI {
class App;
} // namespace CLI

namespace parley::ctl {

/// `store stats`, `check` and `dump` read the directory of a node that is stopped, or a
/// backup, and change nothing there.
void add_store_commands(CLI::App& to, options& out);

} // namespace parley::ctl
