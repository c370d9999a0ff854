#pragma once

#include <sstream>
#include <string>

namespace parley::cli {

/// The words of `text` in lines of at most `columns`, with `separator` between the lines.
inline std::string wrapped(const std::string& text, size_t columns, const char* separator = "\n") {
  std::istringstream words{text};
  std::string result;
  words >> result;
  auto used = result.size();
  for (std::string word; words >> word;) {
    auto fits = used + 1 + word.size() <= columns;
    result += (fits ? " " : separator) + word;
    used = (fits ? used + 1 : 0) + word.size();
  }
  return result;
}

} // namespace parley::cli
