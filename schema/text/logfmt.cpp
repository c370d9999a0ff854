#include "schema/text/logfmt.hpp"

#include "schema/identity.hpp"

#include <algorithm>
#include <cstdio>

namespace parley::logfmt {

namespace {

/// Printable, and of no meaning in a line.
bool is_harmless(char c) noexcept {
  return c > ' ' && c < 0x7f && c != '"' && c != '=' && c != '\\';
}

size_t digits_in(std::string_view text) noexcept {
  return std::min(text.find_first_not_of("0123456789"), text.size());
}

/// By the grammar of JSON (RFC 8259).
bool is_number(std::string_view text) noexcept {
  if (text.starts_with('-'))
    text.remove_prefix(1);
  auto whole = digits_in(text);
  if (whole == 0 || (whole > 1 && text[0] == '0'))
    return false;
  text.remove_prefix(whole);
  if (text.starts_with('.')) {
    auto places = digits_in(text.substr(1));
    if (places == 0)
      return false;
    text.remove_prefix(1 + places);
  }
  if (!text.starts_with('e') && !text.starts_with('E'))
    return text.empty();
  text.remove_prefix(1);
  if (text.starts_with('-') || text.starts_with('+'))
    text.remove_prefix(1);
  return !text.empty() && digits_in(text) == text.size();
}

/// What JSON writes without quotes.
bool is_literal(std::string_view text) noexcept {
  return text == "true" || text == "false" || text == "null" || is_number(text);
}

/// Of the UTF-8 at the begin of `text`: a control character (C1), an end of a line or
/// paragraph, or a mark that changes the direction of text. Its code, or 0.
unsigned hidden_code(std::string_view text) noexcept {
  auto at = [text](size_t i) { return i < text.size() ? static_cast<unsigned char>(text[i]) : 0u; };
  if (at(0) == 0xc2 && at(1) < 0xa0)
    return at(1);
  if (at(0) == 0xd8 && at(1) == 0x9c)
    return 0x61c;
  if (at(0) != 0xe2)
    return 0;
  auto code = 0x2000 | (at(1) & 0x3f) << 6 | (at(2) & 0x3f);
  auto is_hidden = code == 0x200e || code == 0x200f || (code >= 0x2028 && code <= 0x202e)
                   || (code >= 0x2066 && code <= 0x2069);
  return is_hidden ? code : 0;
}

void add_code(std::string& out, unsigned code) {
  char words[8];
  std::snprintf(words, sizeof words, "\\u%04x", code);
  out += words;
}

/// The length of the value at the begin of `rest`; 0 if its quotes do not close.
size_t value_length(std::string_view rest) noexcept {
  if (!rest.starts_with('"'))
    return std::min(rest.find(' '), rest.size());
  for (size_t i = 1; i < rest.size(); ++i)
    if (rest[i] == '\\')
      ++i;
    else if (rest[i] == '"')
      return i + 1 == rest.size() || rest[i + 1] == ' ' ? i + 1 : 0;
  return 0;
}

} // namespace

bool is_plain(std::string_view text) noexcept {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_harmless) && !is_literal(text);
}

std::string quoted(std::string_view text) {
  auto readable = is_utf8(text);
  std::string result{'"'};
  for (size_t i = 0; i < text.size(); ++i) {
    auto c = text[i];
    auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\')
      result.append({'\\', c});
    else if (c == '\n')
      result += "\\n";
    else if (c == '\t')
      result += "\\t";
    else if (byte < 0x20 || byte == 0x7f)
      add_code(result, byte);
    else if (byte > 0x7f && !readable)
      add_code(result, 0xfffd); // What is no character.
    else if (auto code = hidden_code(text.substr(i)); code != 0) {
      add_code(result, code);
      i += code < 0x800 ? 1 : 2;
    } else {
      result += c;
    }
  }
  return result + '"';
}

std::string as_json(std::string_view line) {
  std::string result;
  for (auto rest = line; !rest.empty();) {
    auto equals = std::min(rest.find('='), rest.size());
    auto key = rest.substr(0, equals);
    rest.remove_prefix(std::min(equals + 1, rest.size()));
    auto length = value_length(rest);
    if (!is_plain(key) || length == 0)
      return "{\"text\":" + quoted(line) + "}";
    auto value = rest.substr(0, length);
    result.append(result.empty() ? "{\"" : ",\"").append(key).append("\":");
    result += value.starts_with('"') || is_literal(value) ? std::string{value} : quoted(value);
    rest.remove_prefix(std::min(length + 1, rest.size()));
  }
  return result.empty() ? "{}" : result + "}";
}

} // namespace parley::logfmt
