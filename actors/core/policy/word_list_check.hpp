#pragma once

#include "actors/core/base/complaint.hpp"

#include <string_view>

namespace parley::core {

/// Returns why a word list cannot be stored. The error names all bad entries, by cause.
complaint check_word_lines(std::string_view lines);

} // namespace parley::core
