#pragma once

#include "tools/parleyctl/options.hpp"

namespace parley::ctl {

/// Prints the background jobs of all nodes, oldest first. Fails if a node does not answer.
int list_jobs(const options& how);

} // namespace parley::ctl
