#pragma once

#include "schema/keys.hpp"

#include <string>
#include <string_view>

namespace parley::testing {

/// Two digits for each byte; a space after every `group` bytes.
inline std::string hex(std::string_view bytes, size_t group = 8) {
  static constexpr char digits[] = "0123456789abcdef";
  std::string result;
  for (size_t i = 0; i < bytes.size(); ++i) {
    if (i != 0 && i % group == 0)
      result += ' ';
    auto byte = static_cast<unsigned char>(bytes[i]);
    result += digits[byte >> 4];
    result += digits[byte & 15];
  }
  return result;
}

inline std::string hex(const key& x, size_t group = 8) {
  return hex(x.bytes(), group);
}

inline std::string bytes_in(std::string_view digits) {
  std::string result;
  for (size_t i = 0; i < digits.size(); i += digits[i] == ' ' ? 1 : 2)
    if (digits[i] != ' ')
      result += static_cast<char>(std::stoi(std::string{digits.substr(i, 2)}, nullptr, 16));
  return result;
}

} // namespace parley::testing
