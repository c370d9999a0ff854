#pragma once

#include "tools/cli/app.hpp"

#include <string>

namespace parley {

/// A file of options in which every line is a comment.
std::string commented_config(const CLI::App& app);

/// The page parley.toml(5).
std::string config_manual(const CLI::App& app);

} // namespace parley
