#pragma once

#include "schema/error.hpp"

#include <filesystem>

namespace parley {

/// Makes a temporary directory that goes away when the process calls std::quick_exit(). It also
/// removes those that killed processes have left. A process calls it once.
status make_scratch_directory(std::filesystem::path& out);

} // namespace parley
