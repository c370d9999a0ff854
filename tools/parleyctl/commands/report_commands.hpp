#pragma once

#include "tools/cli/app.hpp"
#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// `reports` lists the cases; `report` shows, decides, keeps and exports one.
void add_report_commands(CLI::App& to, options& out);

} // namespace parley::ctl
