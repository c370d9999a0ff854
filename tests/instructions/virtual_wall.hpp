#pragma once

#include <chrono>

namespace parley::instructions {

/// What std::chrono::system_clock::now returns in these programs, so that no result depends on the
/// speed of the machine. They advance it together with their schedulers.
inline std::chrono::microseconds virtual_wall = std::chrono::seconds{1'800'000'000};

} // namespace parley::instructions
