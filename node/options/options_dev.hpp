#pragma once

#include "node/options/options.hpp"

namespace parley {

void add_dev_options(CLI::App& app, dev_options& out);

/// Throws CLI::ParseError if an option was given that could lead a node for development to data
/// or services of production. Sets what such a node has in their place.
void settle_dev_options(const CLI::App& app, node_options& out);

} // namespace parley
