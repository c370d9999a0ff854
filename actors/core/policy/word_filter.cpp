#include "actors/core/policy/word_filter.hpp"

#include "actors/core/policy/folded_letters.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <utility>

namespace parley::core {

namespace {

// The marks of a slot: a bit for each wire::word_action, and one more.
constexpr uint8_t begins_longer_entry = 1 << wire::word_actions;
constexpr uint64_t all_marks = 2 * begins_longer_entry - 1;

constexpr uint64_t hash_factor = 0x9e3779b97f4a7c15;

/// The letter that each byte spells, or 0. Digits and $ spell the letters that they resemble.
constexpr auto ascii_letters = [] {
  std::array<uint8_t, 256> result{};
  for (uint8_t x = 'a'; x <= 'z'; ++x)
    result[x] = result[x - 'a' + 'A'] = x;
  for (size_t digit = 0; auto x : std::string_view{"oi2eas6t89"})
    result['0' + digit++] = static_cast<uint8_t>(x);
  result['$'] = 's';
  return result;
}();

constexpr uint64_t hash_with(uint64_t hash, uint64_t letter) noexcept {
  return (hash + letter) * hash_factor;
}

constexpr uint64_t hash_of_phrase(uint64_t before, uint64_t word) noexcept {
  return hash_with(std::rotl(before, 29), word);
}

/// 455 is a number, and does not spell a word.
bool is_number(std::string_view x) noexcept {
  return std::ranges::all_of(x, [](unsigned char y) { return y < 'A'; });
}

constexpr uint64_t hash_of_number(uint64_t as_word) noexcept {
  return hash_of_phrase(as_word, 0);
}

char32_t take_code_point(std::string_view text, size_t& at) noexcept {
  auto first = static_cast<uint8_t>(text[at++]);
  auto ones = std::countl_one(first);
  char32_t result = first & (0x7f >> ones);
  for (; ones > 1 && at < text.size(); --ones)
    result = result << 6 | (static_cast<uint8_t>(text[at++]) & 0x3f);
  return result;
}

/// Like for_each_word, from a word on that is not all ASCII.
template <class F>
void for_each_folded_word(std::string_view text, size_t at, F& f) {
  using enum folded_letter::role;
  auto kind = separates; // Of the word that is being read.
  uint64_t hash = 0;
  size_t from = 0;
  size_t to = 0;
  auto add = [&](folded_letter x, size_t start) {
    if (x.does != adds && (x.does != spells || kind != spells)) {
      if (kind != separates)
        f(hash, from, to);
      kind = x.does;
      hash = 0;
      from = start;
    }
    hash =
      hash_with(hash, x.letter < ascii_letters.size() / 2 ? ascii_letters[x.letter] : x.letter);
  };
  for (; at < text.size(); to = at) {
    auto start = at;
    auto x = take_code_point(text, at);
    if (x < ascii_letters.size() / 2)
      add({ascii_letters[x] != 0 ? spells : separates, x}, start);
    else
      for (auto letter : folded_letters(x))
        add(letter, start);
  }
  if (kind != separates)
    f(hash, from, to);
}

/// Calls `f` with the hash of each word, and with where its bytes begin and end.
template <class F>
void for_each_word(std::string_view text, F f) {
  auto bytes = reinterpret_cast<const uint8_t*>(text.data());
  auto size = text.size();
  // No word begins before the last separator and ends behind it, so this loop needs no other end.
  auto whole = size;
  while (whole != 0 && ascii_letters[bytes[whole - 1]] != 0)
    --whole;
  size_t at = 0;
  for (; at < whole; ++at) {
    auto from = at;
    uint64_t hash = 0;
    for (uint64_t letter = 0; (letter = ascii_letters[bytes[at]]) != 0; ++at)
      hash = hash_with(hash, letter);
    if (bytes[at] >= ascii_letters.size() / 2)
      return for_each_folded_word(text, from, f);
    if (at != from)
      f(hash, from, at);
  }
  uint64_t hash = 0;
  for (; at < size; ++at)
    hash = hash_with(hash, ascii_letters[bytes[at]]);
  if (whole != size)
    f(hash, whole, size);
}

} // namespace

std::vector<std::string_view> entries_of(std::string_view lines) {
  constexpr std::string_view blanks = " \t";
  std::vector<std::string_view> result;
  while (!lines.empty()) {
    auto line = lines.substr(0, lines.find_first_of("\r\n"));
    lines.remove_prefix(std::min(line.size() + 1, lines.size()));
    if (auto first = line.find_first_not_of(blanks); first != std::string_view::npos)
      result.push_back(line.substr(first, line.find_last_not_of(blanks) + 1 - first));
  }
  return result;
}

bool word_filter::can_match(std::string_view entry) {
  auto result = false;
  for_each_word(entry, [&result](uint64_t, size_t, size_t) { result = true; });
  return result;
}

bool word_filter::has_punctuation_at_an_end(std::string_view entry) {
  auto separates = [](unsigned char x) { return x < 0x80 && ascii_letters[x] == 0; };
  return separates(entry.front()) || separates(entry.back());
}

void word_filter::add(std::string_view lines, wire::word_action action) {
  auto own = static_cast<uint8_t>(1 << static_cast<unsigned>(action));
  for (auto entry : entries_of(lines)) {
    uint64_t whole = 0;
    size_t words = 0;
    for_each_word(entry, [&](uint64_t hash, size_t, size_t) {
      if (words != 0)
        mark(whole, begins_longer_entry);
      whole = words++ == 0 ? hash : hash_of_phrase(whole, hash);
    });
    if (words != 0 && is_number(entry))
      mark(std::exchange(whole, hash_of_number(whole)), begins_longer_entry);
    if (words != 0)
      mark(whole, own);
  }
}

/// Returns the slot that has the hash, or else the empty one that would get it.
inline size_t word_filter::slot_of(uint64_t hash) const noexcept {
  auto at = hash >> shift_;
  while (slots_[at] != 0 && (slots_[at] ^ hash) > all_marks)
    at = (at + 1) & (slots_.size() - 1);
  return at;
}

uint8_t word_filter::marks_of(uint64_t hash) const noexcept {
  return static_cast<uint8_t>(slots_[slot_of(hash)] & all_marks);
}

/// The table stays three quarters empty, so most words of a text cost one look.
void word_filter::mark(uint64_t hash, uint8_t marks) {
  if (4 * used_ >= slots_.size()) {
    --shift_;
    for (auto x : std::exchange(slots_, std::vector<uint64_t>(2 * slots_.size())))
      if (x != 0)
        slots_[slot_of(x)] = x;
  }
  auto& slot = slots_[slot_of(hash)];
  used_ += slot == 0 ? 1 : 0;
  slot |= (hash & ~all_marks) | marks;
}

/// Notes the entries that end with a phrase. Returns true if a longer one begins with it.
bool word_filter::take(phrase x, size_t to, std::string_view text,
                       std::vector<word_match>& out) const {
  auto marks = marks_of(x.hash);
  if (marks == 0)
    return false;
  auto own = is_number(text.substr(x.from, to - x.from)) ? marks_of(hash_of_number(x.hash)) : marks;
  for (uint8_t action = 0; action < wire::word_actions; ++action)
    if ((own >> action & 1) != 0)
      out.push_back({x.from, to, static_cast<wire::word_action>(action)});
  return (marks & begins_longer_entry) != 0;
}

void word_filter::find(std::string_view text, std::vector<word_match>& out) const {
  std::vector<phrase> begun;
  auto look_closely = [&](uint64_t hash, size_t from, size_t to) __attribute__((noinline)) {
    for (auto& x : begun)
      x.hash = hash_of_phrase(x.hash, hash);
    begun.push_back({hash, from});
    std::erase_if(begun, [&](phrase x) { return !take(x, to, text, out); });
  };
  for_each_word(text, [&](uint64_t hash, size_t from, size_t to) {
    if (slots_[slot_of(hash)] != 0 || !begun.empty())
      look_closely(hash, from, to);
  });
}

} // namespace parley::core
