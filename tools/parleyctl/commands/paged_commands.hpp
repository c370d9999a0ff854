#pragma once

#include "tools/parleyctl/options.hpp"

#include <CLI/CLI.hpp>

// Commands that print a list which the node sends in pages.

namespace parley::ctl {

void add_audit_command(CLI::App& to, options& out);

int list_keys(const options& how);

} // namespace parley::ctl
