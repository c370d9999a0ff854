#pragma once

#include "tools/cli/manual.hpp"

#include <functional>
#include <map>

namespace parley::cli {

/// Texts that are made from the options of a program, by name.
using generators = std::map<std::string, std::function<std::string(const CLI::App&)>>;

/// Adds `--version`, and `--generate` for the manual page, the completions and `more`. Both end
/// parsing with CLI::Success.
void add_self_description(CLI::App& to, section in, generators more = {});

} // namespace parley::cli
