#include "actors/core/session/reserved_names.hpp"

#include <unicode/uchar.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <vector>

namespace parley::core {

namespace {

std::vector<UChar32> characters_of(std::string_view text) {
  std::vector<UChar32> result;
  auto bytes = reinterpret_cast<const uint8_t*>(text.data());
  for (size_t at = 0; at < text.size();) {
    UChar32 next = 0;
    U8_NEXT(bytes, at, text.size(), next);
    result.push_back(next);
  }
  return result;
}

bool is_invisible(UChar32 x) {
  return u_hasBinaryProperty(x, UCHAR_DEFAULT_IGNORABLE_CODE_POINT) != 0;
}

/// In lower case. A letter outside ASCII stands as '?', which no reserved word has.
std::vector<std::string> words_of(std::string_view text) {
  std::vector<std::string> result(1);
  for (auto x : characters_of(text))
    if (is_invisible(x))
      continue;
    else if (u_isalnum(x) != 0)
      result.back().push_back(x < 0x80 ? static_cast<char>(u_tolower(x)) : '?');
    else
      result.emplace_back();
  std::erase(result, "");
  return result;
}

} // namespace

void reserved_names::add(std::string normalized_name) {
  words_.insert(std::move(normalized_name));
}

bool reserved_names::has(std::string_view normalized_name) const {
  return words_.contains(normalized_name)
         || std::ranges::any_of(words_of(normalized_name),
                                [this](const std::string& x) { return words_.contains(x); });
}

bool reserved_names::sounds_official(std::string_view display_name) const {
  auto words = words_of(display_name);
  return !words.empty()
         && std::ranges::all_of(words, [this](const std::string& x) { return words_.contains(x); });
}

bool is_readable(std::string_view text) {
  auto all = characters_of(text);
  auto shows = [](UChar32 x) { return u_isgraph(x) != 0 && !is_invisible(x); };
  auto turns = [](UChar32 x) { return u_hasBinaryProperty(x, UCHAR_BIDI_CONTROL) != 0; };
  return std::ranges::any_of(all, shows) && std::ranges::none_of(all, turns);
}

} // namespace parley::core
