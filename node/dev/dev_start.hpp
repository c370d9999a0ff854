#pragma once

#include "node/node.hpp"

namespace parley {

/// Gives a running node for development its API key, its sample and its setup, and prints how to
/// reach it. A fixture's node gets SIGTERM from then on when its standard input ends.
status prepare_for_developer(const node& running, const node_options& options);

} // namespace parley
