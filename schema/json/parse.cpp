#include "schema/identity.hpp"
#include "schema/json/request.hpp"
#include "schema/limits/http.hpp"

#include <algorithm>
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

/// Mends the strings of `text`, and blanks out the inside of what is nested more than `levels`
/// deep. Returns the deepest level that it saw.
size_t prepare_text(std::string& text, size_t levels) {
  size_t depth = 0;
  size_t deepest = 0;
  size_t inside = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    auto c = text[at];
    if (c == '"') {
      at = mend_string(text, at + 1);
    } else if (c == '[' || c == '{') {
      deepest = std::max(deepest, ++depth);
      inside = depth == levels + 1 ? at + 1 : inside;
    } else if ((c == ']' || c == '}') && depth != 0 && --depth == levels) {
      text.replace(inside, at - inside, at - inside, ' ');
    }
  }
  if (depth > levels)
    text.resize(inside);
  return deepest;
}

bad_json too_deep() {
  return bad_json{"JSON may be nested up to " + std::to_string(limits::json_nesting)
                  + " levels deep"};
}

bool is_deeper_than(size_t levels, const json_token& x) {
  if (levels == 0)
    return x.is<json_token::object>() || x.is<json_token::list>();
  for (auto& inner : x)
    if (inner.size >= levels && is_deeper_than(levels - 1, inner))
      return true;
  return false;
}

/// Returns the parser's cause without its prefix, and without the input that it repeats.
std::string cause_of(const nlohmann::json::parse_error& wrong) {
  std::string_view text = wrong.what();
  text = text.substr(0, text.find("; last read"));
  auto dash = text.find(" - ");
  return std::string{dash == std::string_view::npos ? text : text.substr(dash + 3)};
}

nlohmann::json parse_prepared(const std::string& prepared) {
  try {
    return nlohmann::json::parse(prepared);
  } catch (const nlohmann::json::parse_error& wrong) {
    throw bad_json{"the JSON is broken at byte " + std::to_string(wrong.byte) + ": "
                   + (is_utf8(prepared) ? cause_of(wrong) : "it must be encoded in UTF-8")};
  } catch (const nlohmann::json::out_of_range&) {
    throw bad_json{"a number in the JSON is too large"};
  }
}

} // namespace

nlohmann::json parse_json(std::string_view text) {
  std::string prepared{text};
  if (prepare_text(prepared, limits::json_nesting) > limits::json_nesting)
    throw too_deep();
  return parse_prepared(prepared);
}

nlohmann::json parse_requests(std::string_view text) {
  std::string prepared{text};
  prepare_text(prepared, limits::json_nesting + 1); // An array may hold the requests.
  return parse_prepared(prepared);
}

void check_nesting(const json_token& request) {
  if (is_deeper_than(limits::json_nesting, request))
    throw too_deep();
}

} // namespace parley::wire
