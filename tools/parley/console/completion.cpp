#include "tools/parley/console/completion.hpp"

#include "schema/wire.hpp"
#include "tools/parley/command.hpp"
#include "tools/text/utf8.hpp"

#include <algorithm>

namespace parley::chat {

namespace {

using words = std::vector<std::string>;

constexpr auto separators = " \t";

words split(std::string_view text, char at) {
  words result;
  for (size_t from = 0; from <= text.size();) {
    auto end = std::min(text.find(at, from), text.size());
    result.emplace_back(text.substr(from, end - from));
    from = end + 1;
  }
  return result;
}

words that_begin(const words& all, std::string_view with, std::string_view before = {}) {
  words result;
  for (auto& x : all)
    if (x.starts_with(with))
      result.push_back(std::string{before} + x);
  std::sort(result.begin(), result.end());
  result.erase(std::unique(result.begin(), result.end()), result.end());
  return result;
}

/// How help calls the word number `index` behind a command.
std::string shape_of(const command_shape& row, size_t index) {
  auto all = split(row.words, ' ');
  if (index < all.size())
    return all[index];
  auto& last = all.back();
  auto goes_on = last.ends_with("...") || last == "TEXT" || last.find("ROOM") != std::string::npos;
  return goes_on ? last : "";
}

const command_shape* find_row(const vocabulary& known, const std::string& verb) {
  auto found = std::find_if(known.commands.begin(), known.commands.end(),
                            [&verb](const command_shape& x) { return x.verb == verb; });
  return found == known.commands.end() ? nullptr : &*found;
}

words verbs_of(const vocabulary& known) {
  words result;
  for (auto& x : known.commands)
    result.push_back("/" + std::string{x.verb.substr(0, x.verb.find(' '))});
  return result;
}

/// The second words of those that have two.
words second_words(const vocabulary& known, std::string_view verb) {
  words result;
  for (auto& x : known.commands)
    if (x.verb.starts_with(std::string{verb} + " "))
      result.emplace_back(x.verb.substr(verb.size() + 1));
  return result;
}

/// A title may have blanks: `typed` is all of it so far, and ends with the word `last`.
words rooms_like(const vocabulary& known, std::string_view typed, std::string_view last) {
  words result;
  for (auto& title : known.rooms)
    if (title.starts_with(typed))
      result.push_back(title.substr(typed.size() - last.size()));
  return that_begin(result, last);
}

} // namespace

std::optional<words> complete(std::string_view line, size_t start, const vocabulary& known) {
  auto word = line.substr(start);
  if (start == 0 && word.starts_with('/'))
    return that_begin(verbs_of(known), word);
  if (word.starts_with('@'))
    return that_begin(known.people, word.substr(1), "@");
  words typed;
  for (auto before = line.substr(0, start); !before.empty();)
    typed.emplace_back(take_word(before));
  if (typed.empty() || !typed[0].starts_with('/'))
    return words{};
  auto verb = typed[0].substr(1);
  auto two = typed.size() > 1 ? find_row(known, verb + " " + typed[1]) : nullptr;
  auto row = two != nullptr ? two : find_row(known, verb);
  auto result = typed.size() == 1 ? that_begin(second_words(known, verb), word) : words{};
  if (row == nullptr)
    return result;
  auto shape = shape_of(*row, typed.size() - (two != nullptr ? 2 : 1));
  if (shape == "PATH")
    return std::nullopt;
  std::erase_if(shape, [](char c) { return c == '[' || c == ']' || c == '.'; });
  words more;
  if (shape == "NAME" || shape == "NAMES")
    more = that_begin(known.people, word);
  else if (row->words.find("ROOM") != std::string_view::npos)
    more =
      rooms_like(known, line.substr(line.find_first_not_of(separators, verb.size() + 1)), word);
  else if (shape == "REASON")
    more = that_begin({wire::report_reason_names.begin(), wire::report_reason_names.end()}, word);
  else if (shape == "TOPIC")
    more = that_begin(known.topics, word);
  else if (shape.find('|') != std::string::npos)
    more = that_begin(split(shape, '|'), word);
  result.insert(result.end(), more.begin(), more.end());
  return result;
}

std::string common_start(const words& all) {
  if (all.empty())
    return {};
  auto common = all.front();
  for (auto& x : all) {
    auto differs = std::mismatch(common.begin(), common.end(), x.begin(), x.end()).first;
    common.erase(differs, common.end());
  }
  size_t whole = 0;
  while (whole < common.size()) {
    auto next = text::first_of(std::string_view{common}.substr(whole));
    if (next.code == text::no_character)
      break;
    whole += next.bytes;
  }
  common.resize(whole);
  return common;
}

} // namespace parley::chat
