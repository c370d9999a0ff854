#include "tools/parley/command.hpp"

#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>
#include <charconv>

namespace parley::chat {

namespace {

constexpr std::string_view blanks = " \t\r\n";

std::string_view trim(std::string_view x) {
  auto first = x.find_first_not_of(blanks);
  if (first == std::string_view::npos)
    return {};
  return x.substr(first, x.find_last_not_of(blanks) - first + 1);
}

/// Where the quoted word ends with which `x` begins; 0 if it begins with none.
size_t end_of_quotes(std::string_view x) {
  auto end = x.starts_with('"') ? x.find('"', 1) : std::string_view::npos;
  auto closed = end != std::string_view::npos
                && (end + 1 == x.size() || blanks.find(x[end + 1]) != std::string_view::npos);
  return closed ? end : 0;
}

} // namespace

std::string_view take_word(std::string_view& text) {
  text = trim(text);
  auto quotes = end_of_quotes(text);
  auto end = quotes != 0 ? quotes + 1 : std::min(text.find_first_of(blanks), text.size());
  auto word = quotes != 0 ? text.substr(1, quotes - 1) : text.substr(0, end);
  text = trim(text.substr(end));
  return word;
}

std::string command::text_after(size_t count) const {
  std::string_view rest = line;
  while (count-- > 0)
    take_word(rest);
  return std::string{trim(rest)};
}

std::optional<uint64_t> number_in(std::string_view text) {
  uint64_t result = 0;
  auto end = text.data() + text.size();
  auto [at, wrong] = std::from_chars(text.data(), end, result);
  return at == end && wrong == std::errc{} ? std::optional{result} : std::nullopt;
}

std::vector<std::string_view> mentions_in(std::string_view text) {
  std::vector<std::string_view> names;
  for (auto at = text.find('@'); at != std::string_view::npos; at = text.find('@', at + 1)) {
    auto end = at + 1;
    while (end < text.size() && normalize_name(text.substr(end, 1)))
      ++end;
    auto name = text.substr(at + 1, end - at - 1);
    while (name.ends_with('.'))
      name.remove_suffix(1);
    if (normalize_name(name) && names.size() < limits::mentions_per_message)
      names.push_back(name);
  }
  return names;
}

std::optional<command> parse_command(std::string_view line) {
  line = trim(line);
  if (line.empty())
    return std::nullopt;
  command result;
  if (!line.starts_with('/') || line.starts_with("//")) {
    result.line = line.substr(line.starts_with("//") ? 1 : 0);
    return result;
  }
  line.remove_prefix(1);
  result.verb = take_word(line);
  result.line = line;
  while (!line.empty())
    result.words.emplace_back(take_word(line));
  return result;
}

} // namespace parley::chat
