#pragma once

#include "tools/parleyctl/options.hpp"

namespace CLI {
class App;
} // namespace CLI

namespace parley::ctl {

/// `check-web URL` looks at a node as a browser does, through whatever stands before it, and names
/// what is missing there.
void add_check_web(CLI::App& to, options& out);

} // namespace parley::ctl
