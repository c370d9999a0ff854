#include "schema/identity.hpp"
#include "schema/json/request.hpp"
#include "schema/limits/http.hpp"

#include <charconv>
#include <string>

// Turns a stranger's text into a JSON value, in time that is linear in its length.

namespace parley::wire {

namespace {

constexpr size_t escape_bytes = std::string_view{"\\ud83d"}.size();

enum class surrogate : uint8_t { none, high, low };

/// Returns which half of a surrogate pair the escape at `at` is.
surrogate surrogate_at(std::string_view text, size_t at) {
  auto escape = text.substr(at, escape_bytes);
  uint16_t unit = 0;
  if (escape.size() != escape_bytes || !escape.starts_with("\\u")
      || std::from_chars(escape.begin() + 2, escape.end(), unit, 16).ptr != escape.end())
    return surrogate::none;
  if (unit < 0xd800 || unit > 0xdfff)
    return surrogate::none;
  return unit < 0xdc00 ? surrogate::high : surrogate::low;
}

/// Returns the place of the quote that ends the string whose first character is at `at`. Half of a
/// surrogate pair in it becomes U+FFFD, as it does when a browser encodes the string.
size_t mend_string(std::string& text, size_t at) {
  for (; at < text.size() && text[at] != '"'; ++at) {
    if (text[at] != '\\')
      continue;
    auto half = surrogate_at(text, at);
    if (half == surrogate::high && surrogate_at(text, at + escape_bytes) == surrogate::low)
      at += escape_bytes;
    else if (half != surrogate::none)
      text.replace(at, escape_bytes, "\\ufffd");
    ++at; // The escaped character may be a quote.
  }
  return at;
}

/// Mends the strings of `text`, and throws if it is nested too deeply.
void prepare_text(std::string& text) {
  size_t depth = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    auto c = text[at];
    if (c == '"')
      at = mend_string(text, at + 1);
    else if (c == '[' || c == '{')
      ++depth;
    else if ((c == ']' || c == '}') && depth != 0)
      --depth;
    if (depth > limits::json_nesting)
      throw bad_json{"JSON may be nested up to " + std::to_string(limits::json_nesting)
                     + " levels deep"};
  }
}

/// Returns the parser's cause without its prefix, and without the input that it repeats.
std::string cause_of(const nlohmann::json::parse_error& wrong) {
  std::string_view text = wrong.what();
  text = text.substr(0, text.find("; last read"));
  auto dash = text.find(" - ");
  return std::string{dash == std::string_view::npos ? text : text.substr(dash + 3)};
}

} // namespace

nlohmann::json parse_json(std::string_view text) {
  std::string prepared{text};
  prepare_text(prepared);
  try {
    return nlohmann::json::parse(prepared);
  } catch (const nlohmann::json::parse_error& wrong) {
    throw bad_json{"the JSON is broken at byte " + std::to_string(wrong.byte) + ": "
                   + (is_utf8(text) ? cause_of(wrong) : "it must be encoded in UTF-8")};
  } catch (const nlohmann::json::out_of_range&) {
    throw bad_json{"a number in the JSON is too large"};
  }
}

} // namespace parley::wire
