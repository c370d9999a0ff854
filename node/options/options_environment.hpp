#pragma once

#include <CLI/CLI.hpp>

#include <string>

namespace parley {

/// PARLEY_LISTEN for --listen. That of a file ends in _FILE: PARLEY_TLS_KEY_FILE.
std::string variable_of(const CLI::Option& x);

/// After parsing: takes from the environment what neither a flag nor the file has given. Throws
/// CLI::ParseError. CLI11 2.4 would skip a wrong value, and a node would start without its key.
void read_environment(CLI::App& app);

/// The path in a variable, without the quotes and blanks around it, unless only the name with them
/// exists: version 0.2.0 took them literally. Throws CLI::ValidationError if both exist.
std::string path_in_variable(const std::string& name);

} // namespace parley
