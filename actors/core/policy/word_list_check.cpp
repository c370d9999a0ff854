#include "actors/core/policy/word_list_check.hpp"

#include "actors/core/policy/word_filter.hpp"
#include "schema/identity.hpp"
#include "schema/limits/policy.hpp"

#include <algorithm>
#include <array>
#include <string>

namespace parley::core {

namespace {

struct entry_rule {
  ec code;
  std::string_view cause; ///< Follows "these entries".
  bool (*is_broken_by)(std::string_view entry);
};

bool has_columns(std::string_view entry) {
  return std::ranges::any_of(wire::column_separators,
                             [entry](auto x) { return entry.find(x) != std::string_view::npos; });
}

static_assert(limits::listed_word_bytes == 128, "the rules name this limit");

/// An entry is reported for the first rule that it breaks.
constexpr auto entry_rules = std::to_array<entry_rule>({
  {ec::bad_text,
   "have commas or columns, or a comment, but a list has one word or phrase per line; within a "
   "phrase, write a space instead",
   has_columns},
  {ec::too_large, "are longer than 128 bytes",
   [](std::string_view x) { return x.size() > limits::listed_word_bytes; }},
  {ec::bad_text, "have no letter, digit or symbol",
   [](std::string_view x) { return !word_filter::can_match(x); }},
  {ec::bad_text, "begin or end with punctuation, and would also match without it",
   [](std::string_view x) {
     return word_filter::has_punctuation_at_an_end(x.substr(is_exemption(x) ? 1 : 0));
   }},
});

complaint check_entries(const std::vector<std::string_view>& entries) {
  constexpr size_t shown_bytes = 32;
  std::array<std::string, entry_rules.size()> named;
  size_t bytes = 0;
  size_t unnamed = 0;
  for (auto entry : entries) {
    auto rule =
      std::ranges::find_if(entry_rules, [entry](auto& x) { return x.is_broken_by(entry); });
    if (rule == entry_rules.end())
      continue;
    auto name = " '" + std::string{cut_to(entry, shown_bytes)} + "'";
    if (bytes += name.size(); bytes <= limits::word_list_error_bytes)
      named.at(static_cast<size_t>(rule - entry_rules.begin())) += name;
    else
      ++unnamed;
  }
  complaint result{ec::none};
  for (size_t i = 0; i < named.size(); ++i) {
    if (named[i].empty())
      continue;
    result.code = result.text.empty() ? entry_rules[i].code : result.code;
    result.text.append(result.text.empty() ? "these entries " : "; these ")
      .append(entry_rules[i].cause)
      .append(":")
      .append(named[i]);
  }
  if (unnamed != 0)
    result.text += "; " + std::to_string(unnamed) + " more entries are bad";
  return result;
}

} // namespace

complaint check_word_lines(std::string_view lines) {
  if (lines.size() > limits::word_list_bytes)
    return over(limits::word_list_bytes, "bytes in a word list");
  if (!is_utf8(lines))
    return {ec::bad_text, "a word list must be UTF-8"};
  auto entries = entries_of(lines);
  if (entries.size() > limits::listed_words)
    return over(limits::listed_words, "entries in a word list");
  return check_entries(entries);
}

} // namespace parley::core
