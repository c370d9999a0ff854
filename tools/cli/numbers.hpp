#pragma once

#include "tools/cli/app.hpp"

namespace parley::cli {

/// Makes all numbers and periods of `app` and its commands refuse a value such as 010, which CLI11
/// reads as 8. Call it after the last option is added.
void refuse_octal_numbers(CLI::App& app);

} // namespace parley::cli
