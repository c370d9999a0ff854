#pragma once

#include <algorithm>
#include <string_view>

// The names in HTTP and HTML, which may have any case. A `word` is given in small letters.

namespace parley::core::ascii {

inline constexpr std::string_view blanks = " \t\r\n\f";

constexpr char lower(char x) noexcept {
  return x >= 'A' && x <= 'Z' ? static_cast<char>(x - 'A' + 'a') : x;
}

inline bool is(std::string_view text, std::string_view word) {
  return std::ranges::equal(text, word, {}, lower);
}

/// Returns the text from the first `word` on, or an empty one.
inline std::string_view from(std::string_view text, std::string_view word) {
  auto is_same = [](char x, char y) { return lower(x) == y; };
  return {std::search(text.begin(), text.end(), word.begin(), word.end(), is_same), text.end()};
}

/// Removes up to `count` bytes from the front of the text, and returns them.
inline std::string_view take(std::string_view& text, size_t count) {
  auto result = text.substr(0, count);
  text.remove_prefix(result.size());
  return result;
}

inline std::string_view trimmed(std::string_view text) {
  take(text, text.find_first_not_of(blanks));
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

} // namespace parley::core::ascii
