#pragma once

#include "schema/admin.hpp"

#include <vector>

// One answer out of those of several nodes.

namespace parley::admin {

/// Adds up counters, gauges and histograms. `parley_ready` and the free disk space are the lowest.
facts merge_figures(std::vector<facts> of_nodes);

/// Keeps the first actors of all nodes in the order that was asked for, and names their nodes.
facts merge_workers(std::vector<facts> of_nodes, const list_workers& asked);

} // namespace parley::admin
