#pragma once

#include <string>
#include <vector>

namespace parley {

/// Runs the parleyctl that lies beside this program, and returns its standard output. Its errors go
/// to standard error. Throws std::runtime_error unless it succeeds.
std::string run_own_parleyctl(std::vector<std::string> arguments);

} // namespace parley
