#pragma once

#include "tools/cli/app.hpp"

#include <string>

namespace parley::cli {

enum class section : char { commands = '1', files = '5', administration = '8' };

/// What `--help` says, as a page for man(1).
std::string manual_of(const CLI::App& app, section in);

/// The parts of such a page, from plain text.
namespace roff {

std::string title(const std::string& name, section in, const std::string& summary);
std::string item(const std::string& term, const std::string& text);
std::string escaped(const std::string& text);

} // namespace roff

} // namespace parley::cli
