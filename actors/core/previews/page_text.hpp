#pragma once

#include <string>
#include <string_view>

namespace parley::core {

/// Turns a text of an HTML page into one line of valid UTF-8 of at most `most` bytes, without
/// control characters and marks of direction. An unknown charset counts as UTF-8.
std::string page_text(std::string_view written, std::string_view charset, size_t most);

} // namespace parley::core
