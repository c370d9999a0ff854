#pragma once

#include "tools/cli/app.hpp"

#include <string>

// Scripts that teach a shell the commands and options of a program. Where neither fits, the shell
// completes names of files.

namespace parley::cli {

std::string bash_completion(const CLI::App& app);
std::string zsh_completion(const CLI::App& app);
std::string fish_completion(const CLI::App& app);

} // namespace parley::cli
