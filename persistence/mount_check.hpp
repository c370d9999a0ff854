#pragma once

#include "schema/error.hpp"

#include <filesystem>

namespace parley {

/// Fails if `dir` is missing or empty, and lies on a file system that /etc/fstab lists but that is
/// not mounted. Data written there would go to the wrong disk, and vanish under the next mount.
status check_mounted(const std::filesystem::path& dir);

} // namespace parley
