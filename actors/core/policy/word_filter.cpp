#include "actors/core/policy/word_filter.hpp"

#include "actors/core/policy/folded_letters.hpp"
#include "schema/limits/policy.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <span>
#include <utility>

namespace parley::core {

namespace {

// The marks of a slot: a bit for each wire::word_action, and two more.
constexpr uint8_t begins_longer_entry = 1 << wire::word_actions;
constexpr uint8_t depends_on_spelling = 2 * begins_longer_entry;
constexpr uint64_t all_marks = 2 * depends_on_spelling - 1;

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

bool is_ascii(std::string_view x) noexcept {
  return std::ranges::all_of(x, [](unsigned char y) { return y < 0x80; });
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
        if (letter.does != accent)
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

/// Hashes of what for_each_word ignores in a text.
struct spelling {
  uint64_t accents = 0; ///< With their places, in any order on one letter; 0: there are none.
  uint64_t letters = 0; ///< As written, but without case.

  uint64_t hash_of_entry(uint64_t words) const noexcept {
    return hash_of_phrase(words, accents);
  }

  uint64_t hash_of_exemption(uint64_t words) const noexcept {
    return hash_of_phrase(hash_of_phrase(~words, accents), letters);
  }
};

spelling spelling_of(std::string_view text) {
  using enum folded_letter::role;
  spelling result;
  uint64_t place = 0;
  auto add = [&](folded_letter x) {
    if (x.does == accent) {
      result.accents += std::rotl(hash_with(hash_with(place, 0), x.letter), 31) * hash_factor;
    } else if (x.does != separates) {
      result.letters = hash_with(result.letters, x.written);
      ++place;
    }
  };
  for (size_t at = 0; at < text.size();)
    if (auto x = take_code_point(text, at); x == '$')
      add({spells, x, x});
    else
      std::ranges::for_each(folded_letters(x), add);
  return result;
}

/// `all` is in the order of its ends. Only those that end near the match can contain it.
bool is_within(const word_match& x, const std::vector<word_match>& all) {
  constexpr size_t most = limits::listed_word_bytes * wire::word_actions;
  std::span near{std::ranges::lower_bound(all, x.to, {}, &word_match::to), all.end()};
  return std::ranges::any_of(near.first(std::min(near.size(), most)), [&x](const word_match& y) {
    return y.action == x.action && y.from <= x.from;
  });
}

void add_matches(uint8_t marks, size_t from, size_t to, std::vector<word_match>& out) {
  for (uint8_t action = 0; action < wire::word_actions; ++action)
    if ((marks >> action & 1) != 0)
      out.push_back({from, to, static_cast<wire::word_action>(action)});
}

} // namespace

std::vector<std::string_view> entries_of(std::string_view lines) {
  constexpr std::string_view blanks = " \t";
  constexpr std::string_view byte_order_mark = "\ufeff";
  if (lines.starts_with(byte_order_mark))
    lines.remove_prefix(byte_order_mark.size());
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
  auto is_abbreviation = entry.back() == '.' && entry.find('.') + 2 < entry.size();
  return separates(entry.front()) || (separates(entry.back()) && !is_abbreviation);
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
    if (words == 0)
      continue;
    auto spelled = is_ascii(entry) && !is_exemption(entry) ? spelling{} : spelling_of(entry);
    if (is_exemption(entry))
      mark(std::exchange(whole, spelled.hash_of_exemption(whole)), depends_on_spelling);
    else if (spelled.accents != 0)
      mark(std::exchange(whole, spelled.hash_of_entry(whole)), depends_on_spelling);
    else if (is_number(entry))
      mark(std::exchange(whole, hash_of_number(whole)), begins_longer_entry);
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
bool word_filter::take(phrase x, size_t to, std::string_view text, std::vector<word_match>& out,
                       std::vector<word_match>& exempted) const {
  auto marks = marks_of(x.hash);
  if (marks == 0)
    return false;
  auto words = text.substr(x.from, to - x.from);
  auto own = is_number(words) ? marks_of(hash_of_number(x.hash)) : marks;
  if ((marks & depends_on_spelling) != 0) {
    auto spelled = spelling_of(words);
    if (spelled.accents != 0)
      own |= marks_of(spelled.hash_of_entry(x.hash));
    add_matches(marks_of(spelled.hash_of_exemption(x.hash)), x.from, to, exempted);
  }
  add_matches(own, x.from, to, out);
  return (marks & begins_longer_entry) != 0;
}

void word_filter::find(std::string_view text, std::vector<word_match>& out) const {
  auto earlier = std::ssize(out);
  std::vector<phrase> begun;
  std::vector<word_match> exempted;
  auto look_closely = [&](uint64_t hash, size_t from, size_t to) __attribute__((noinline)) {
    for (auto& x : begun)
      x.hash = hash_of_phrase(x.hash, hash);
    begun.push_back({hash, from});
    std::erase_if(begun, [&](phrase x) { return !take(x, to, text, out, exempted); });
  };
  for_each_word(text, [&](uint64_t hash, size_t from, size_t to) {
    if (slots_[slot_of(hash)] != 0 || !begun.empty())
      look_closely(hash, from, to);
  });
  if (!exempted.empty())
    out.erase(std::remove_if(out.begin() + earlier, out.end(),
                             [&exempted](auto& x) { return is_within(x, exempted); }),
              out.end());
}

} // namespace parley::core
