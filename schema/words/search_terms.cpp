#include "schema/words/search_terms.hpp"

#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/messages.hpp"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/uscript.h>

#include <algorithm>
#include <optional>
#include <set>
#include <unordered_set>

namespace parley {

namespace {

/// Code points of a word; what is longer is found by its beginning.
constexpr size_t longest_word = 64;

/// Letters and digits without a break.
struct run {
  bool unspaced = false;
  std::u32string letters;
};

bool is_part_of_word(UChar32 x) {
  return u_isalnum(x) || (U_GET_GC_MASK(x) & U_GC_M_MASK) != 0;
}

/// What it says about the run that it stands in; nothing if it may stand in any.
enum class spacing : uint8_t { any, spaced, unspaced };

spacing spacing_of(UChar32 x) {
  UErrorCode code = U_ZERO_ERROR;
  switch (uscript_getScript(x, &code)) {
    case USCRIPT_COMMON:
    case USCRIPT_INHERITED:
      return u_isdigit(x) ? spacing::spaced : spacing::any;
    case USCRIPT_HAN:
    case USCRIPT_HIRAGANA:
    case USCRIPT_KATAKANA:
    case USCRIPT_HANGUL:
    case USCRIPT_BOPOMOFO:
    case USCRIPT_THAI:
    case USCRIPT_LAO:
    case USCRIPT_KHMER:
    case USCRIPT_MYANMAR:
      return spacing::unspaced;
    default:
      return spacing::spaced;
  }
}

icu::UnicodeString fold(std::string_view text) {
  UErrorCode code = U_ZERO_ERROR;
  auto given = icu::UnicodeString::fromUTF8({text.data(), static_cast<int32_t>(text.size())});
  auto folder = icu::Normalizer2::getNFKCCasefoldInstance(code);
  auto folded = U_SUCCESS(code) ? folder->normalize(given, code) : given;
  return U_SUCCESS(code) ? folded : given;
}

std::vector<run> runs_of(std::string_view text) {
  std::vector<run> result;
  auto folded = fold(text);
  auto in_run = false;
  auto decided = false; // What the run is.
  for (int32_t at = 0; at < folded.length(); at = folded.moveIndex32(at, 1)) {
    auto letter = folded.char32At(at);
    if (!is_part_of_word(letter)) {
      in_run = false;
      continue;
    }
    auto how = spacing_of(letter);
    auto unspaced = how == spacing::unspaced;
    if (!in_run || (how != spacing::any && decided && result.back().unspaced != unspaced)) {
      result.push_back({});
      decided = false;
    }
    in_run = true;
    if (how != spacing::any) {
      decided = true;
      result.back().unspaced = unspaced;
    }
    result.back().letters.push_back(static_cast<char32_t>(letter));
  }
  return result;
}

std::string utf8(std::u32string_view x) {
  std::string result;
  auto letters = reinterpret_cast<const UChar32*>(x.data());
  icu::UnicodeString::fromUTF32(letters, static_cast<int32_t>(x.size())).toUTF8String(result);
  return result;
}

/// Letters with a stroke, which Unicode does not take apart, and the dotless i.
char32_t without_stroke(char32_t x) {
  switch (x) {
    case U'ø':
      return U'o';
    case U'ł':
      return U'l';
    case U'đ':
      return U'd';
    case U'ħ':
      return U'h';
    case U'ı':
      return U'i';
    default:
      return x;
  }
}

/// Where marks are accents: in other scripts they are vowels.
bool has_accents(UChar32 base) {
  UErrorCode code = U_ZERO_ERROR;
  auto script = uscript_getScript(base, &code);
  return script == USCRIPT_LATIN || script == USCRIPT_GREEK || script == USCRIPT_CYRILLIC;
}

/// Arabic and Hebrew are written with or without their vowel marks, and Arabic's hamza is one.
bool has_optional_marks(UChar32 base) {
  UErrorCode code = U_ZERO_ERROR;
  auto script = uscript_getScript(base, &code);
  return script == USCRIPT_ARABIC || script == USCRIPT_HEBREW || has_accents(base);
}

std::u32string without_marks(const std::u32string& x, bool (*drops_marks_of)(UChar32)) {
  if (std::all_of(x.begin(), x.end(), [](char32_t letter) { return letter < 0x80; }))
    return x;
  UErrorCode code = U_ZERO_ERROR;
  auto apart = icu::Normalizer2::getNFDInstance(code);
  auto together = icu::Normalizer2::getNFCInstance(code);
  if (U_FAILURE(code))
    return x;
  auto given = icu::UnicodeString::fromUTF32(reinterpret_cast<const UChar32*>(x.data()),
                                             static_cast<int32_t>(x.size()));
  auto letters = apart->normalize(given, code);
  icu::UnicodeString plain;
  auto accented = false; // Whether what stands on the last letter is an accent.
  for (int32_t at = 0; at < letters.length(); at = letters.moveIndex32(at, 1)) {
    auto letter = letters.char32At(at);
    auto is_mark = (U_GET_GC_MASK(letter) & U_GC_MN_MASK) != 0;
    if (!is_mark)
      accented = drops_marks_of(letter);
    if (!is_mark || !accented)
      plain.append(static_cast<UChar32>(without_stroke(static_cast<char32_t>(letter))));
  }
  auto whole = together->normalize(plain, code);
  if (U_FAILURE(code))
    return x;
  std::u32string result;
  for (int32_t at = 0; at < whole.length(); at = whole.moveIndex32(at, 1))
    result.push_back(static_cast<char32_t>(whole.char32At(at)));
  return result;
}

/// DO NOT CHANGE: it is on disk, in the directories and in the search index of earlier releases.
std::u32string without_accents(const std::u32string& x) {
  return without_marks(x, has_accents);
}

/// Returns the form in which search compares words.
std::u32string plain_form(const std::u32string& x) {
  return without_marks(x, has_optional_marks);
}

std::string word_of(const std::u32string& letters) {
  return utf8(std::u32string_view{letters}.substr(0, longest_word));
}

/// The term at a letter of a run, if one begins there.
std::optional<search_term> term_at(const run& x, size_t at) {
  if (!x.unspaced || x.letters.size() == 1) {
    if (at != 0)
      return std::nullopt;
    search_term result{word_of(plain_form(x.letters)), word_of(x.letters)};
    if (result.plain == result.accented)
      result.accented.clear();
    return result;
  }
  if (at + 1 == x.letters.size())
    return std::nullopt;
  return search_term{utf8(std::u32string_view{x.letters}.substr(at, 2)), {}};
}

/// The mark is no part of any word. DO NOT CHANGE: it is on disk, in keys.
constexpr char prefix_mark = '^';

std::string prefix_term(std::u32string_view letters) {
  return prefix_mark + utf8(letters);
}

/// Returns the terms of the beginnings of a run.
std::vector<std::string> prefix_terms(const run& x, decltype(plain_form)& form = plain_form) {
  std::vector<std::string> result;
  if (x.unspaced)
    for (auto& letter : x.letters)
      result.push_back(prefix_term({&letter, 1}));
  else if (auto plain = form(x.letters); plain.size() >= limits::prefix_letters)
    result.push_back(prefix_term(plain.substr(0, limits::prefix_letters)));
  return result;
}

/// Different words of a text, at most so many.
std::vector<search_term> words_of(const std::vector<run>& runs, size_t most) {
  std::vector<search_term> result;
  std::set<std::pair<std::string, std::string>> known;
  for (auto& x : runs)
    for (size_t at = 0; at < x.letters.size() && result.size() < most; ++at)
      if (auto term = term_at(x, at); term && known.emplace(term->plain, term->accented).second)
        result.push_back(*std::move(term));
  return result;
}

bool is_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char x) { return x < 0x80; });
}

/// Returns the terms that ICU would give for this text, which needs none of its tables.
std::vector<std::string> ascii_terms(std::string text, size_t most, bool prefixes) {
  for (auto& x : text)
    if (x >= 'A' && x <= 'Z')
      x += 'a' - 'A';
    else if ((x < 'a' || x > 'z') && (x < '0' || x > '9'))
      x = ' ';
  std::vector<std::string_view> words;
  for (auto at = text.find_first_not_of(' '); at != std::string::npos;) {
    auto end = text.find(' ', at);
    words.push_back(std::string_view{text}.substr(at, std::min(end - at, longest_word)));
    at = text.find_first_not_of(' ', end);
  }
  std::vector<std::string> result;
  std::unordered_set<std::string_view> known(words.size());
  for (auto word : words)
    if (result.size() < most && known.insert(word).second)
      result.emplace_back(word);
  known.clear();
  for (auto word : words)
    if (auto start = word.substr(0, limits::prefix_letters);
        prefixes && start.size() == limits::prefix_letters && known.insert(start).second)
      result.push_back(prefix_mark + std::string{start});
  return result;
}

} // namespace

std::vector<std::string> terms_of(std::string_view text, size_t most, bool prefixes) {
  if (is_ascii(text))
    return ascii_terms(std::string{text}, most, prefixes);
  std::vector<std::string> result;
  std::unordered_set<std::string> known;
  auto add = [&](const std::string& term) {
    if (!term.empty() && known.insert(term).second)
      result.push_back(term);
  };
  auto runs = runs_of(text);
  for (auto& x : words_of(runs, most)) {
    add(x.plain);
    add(x.accented);
  }
  if (!prefixes)
    return result;
  for (auto& x : runs) {
    std::ranges::for_each(prefix_terms(x), add);
    // Earlier releases kept Hebrew and Arabic marks in this term, and an erasure must find it.
    constexpr char32_t first_hebrew = 0x590;
    if (!x.unspaced && std::ranges::max(x.letters) >= first_hebrew)
      std::ranges::for_each(prefix_terms(x, without_accents), add);
  }
  return result;
}

std::vector<std::string> plain_words(std::string_view text) {
  std::vector<std::string> result;
  for (auto& x : runs_of(text))
    result.push_back(word_of(without_accents(x.letters)));
  return result;
}

std::vector<std::string> unspaced_endings(std::string_view text) {
  std::vector<std::u32string> parts(1);
  for (auto& x : runs_of(text))
    if (x.unspaced)
      parts.back() += x.letters;
    else
      parts.emplace_back();
  std::vector<std::string> result;
  for (auto& part : parts)
    for (size_t at = 0; at < part.size(); ++at)
      result.push_back(word_of(part.substr(at)));
  return result;
}

uint64_t number_of_term(std::string_view term) {
  return digest_of({}, term);
}

/// The other form finds messages from before --search-prefixes by the whole word, or Arabic ones of
/// earlier releases by their marked beginning. A beginning that is too short for a term is only
/// compared, unless it is all there is.
search_query::search_query(std::string_view text, bool prefix) {
  auto runs = runs_of(text);
  for (auto& x : runs)
    if (x.unspaced)
      unspaced_.push_back(utf8(x.letters));
    else
      words_.push_back(word_of(plain_form(x.letters)));
  if (!prefix || runs.empty() || (runs.back().unspaced && runs.back().letters.size() > 1)) {
    terms_ = words_of(runs, limits::search_terms);
    return;
  }
  auto last = std::move(runs.back());
  runs.pop_back();
  terms_ = words_of(runs, limits::search_terms - 1);
  auto whole = *term_at(last, 0);
  auto beginnings = prefix_terms(last);
  auto older = prefix_terms(last, without_accents);
  if (!beginnings.empty())
    terms_.push_back({beginnings.front(), older != beginnings && !older.empty()
                                            ? older.front()
                                            : word_of(without_accents(last.letters))});
  else if (terms_.empty())
    terms_.push_back(whole);
  if (!last.unspaced) {
    beginning_ = whole.plain;
    words_.pop_back();
  }
}

bool search_query::matches(std::string_view text) const {
  std::unordered_set<std::string> words;
  std::vector<std::string> unspaced;
  for (auto& x : runs_of(text))
    if (x.unspaced)
      unspaced.push_back(utf8(x.letters));
    else
      words.insert(word_of(plain_form(x.letters)));
  auto stands = [&unspaced](const std::string& wanted) {
    return std::any_of(unspaced.begin(), unspaced.end(), [&wanted](const std::string& x) {
      return x.find(wanted) != std::string::npos;
    });
  };
  auto begins = [this](const std::string& x) { return x.starts_with(beginning_); };
  return (beginning_.empty() || std::ranges::any_of(words, begins))
         && std::all_of(words_.begin(), words_.end(),
                        [&words](const std::string& x) { return words.contains(x); })
         && std::all_of(unspaced_.begin(), unspaced_.end(), stands);
}

} // namespace parley
