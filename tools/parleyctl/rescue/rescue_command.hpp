#pragma once

#include "tools/parleyctl/options.hpp"

namespace CLI {
class App;
} // namespace CLI

namespace parley::ctl {

/// `rescue` makes a new data directory from the disks that survive a cluster, and from the target
/// of its backups (docs/operate/rescue.md).
void add_rescue_command(CLI::App& to, options& out);

} // namespace parley::ctl
