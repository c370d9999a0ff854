#include "actors/core/policy/folded_letters.hpp"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/uscript.h>
#include <unicode/uspoof.h>

#include <unordered_map>

namespace parley::core {

namespace {

/// Code points whose letters a thread remembers: more than the Chinese of daily use has.
constexpr size_t remembered_code_points = 16'384;

UScriptCode script_of(UChar32 x) {
  UErrorCode code = U_ZERO_ERROR;
  return uscript_getScript(x, &code);
}

bool is_unspaced(UScriptCode x) {
  return x == USCRIPT_HAN || x == USCRIPT_HIRAGANA || x == USCRIPT_KATAKANA || x == USCRIPT_HANGUL
         || x == USCRIPT_BOPOMOFO || x == USCRIPT_THAI || x == USCRIPT_LAO || x == USCRIPT_KHMER
         || x == USCRIPT_MYANMAR;
}

/// Marks that make another sound of a letter, as in kana or Devanagari, are no accents.
bool is_accent(UChar32 x) {
  auto script = script_of(x);
  return (script == USCRIPT_INHERITED || script == USCRIPT_HEBREW || script == USCRIPT_ARABIC)
         && x != 0x3099 && x != 0x309a;
}

/// A letter as the small Latin letter that it can be taken for (Unicode Standard 39).
struct latin_form {
  UChar32 letter = 0; ///< 0: there is none.
  UChar32 stroke = 0; ///< The mark that makes it differ, as in the Vietnamese d with a stroke.
};

latin_form latin_skeleton(UChar32 x) {
  UErrorCode code = U_ZERO_ERROR;
  static const icu::LocalUSpoofCheckerPointer checker{uspoof_open(&code)};
  icu::UnicodeString skeleton;
  uspoof_getSkeletonUnicodeString(checker.getAlias(), 0, icu::UnicodeString{x}, skeleton, &code);
  auto rest = skeleton.length() > 1 ? skeleton.char32At(1) : 0;
  if (U_FAILURE(code) || skeleton.isEmpty()
      || (rest != 0 && u_charType(rest) != U_NON_SPACING_MARK))
    return {};
  auto first = u_tolower(skeleton.char32At(0));
  return first >= 'a' && first <= 'z' ? latin_form{first, rest} : latin_form{};
}

latin_form as_latin(UChar32 small) {
  if (small < 0x80)
    return {small};
  auto alike = latin_skeleton(small);
  if (alike.letter == 0)
    alike = latin_skeleton(u_toupper(small));
  return alike.letter != 0 ? alike : latin_form{small};
}

/// Vowel marks of Arabic and Hebrew are optional, and the dot of a Turkish capital I is no accent.
bool distinguishes_words(UChar32 mark, const std::vector<folded_letter>& before) {
  constexpr UChar32 dot_above = 0x307;
  return ublock_getCode(mark) == UBLOCK_COMBINING_DIACRITICAL_MARKS
         && (mark != dot_above || before.empty() || before.back().letter != 'i');
}

void add_letter(UChar32 x, std::vector<folded_letter>& out) {
  using enum folded_letter::role;
  constexpr UChar32 katakana_above_hiragana = 0x60;
  auto add = [&out, x](folded_letter::role does, UChar32 letter) {
    out.push_back({does, static_cast<char32_t>(letter), static_cast<char32_t>(x)});
  };
  auto category = U_GET_GC_MASK(x);
  auto is_mark = (category & U_GC_M_MASK) != 0;
  auto syllable = u_getIntPropertyValue(x, UCHAR_HANGUL_SYLLABLE_TYPE);
  if (is_mark && is_accent(x)) {
    if (distinguishes_words(x, out))
      add(accent, x);
  } else if (is_mark || syllable == U_HST_VOWEL_JAMO || syllable == U_HST_TRAILING_JAMO) {
    add(adds, x);
  } else if (x >= 0x30a1 && x <= 0x30f6) {
    add(stands, x - katakana_above_hiragana);
  } else if ((category & U_GC_SO_MASK) != 0 || (u_isalnum(x) && is_unspaced(script_of(x)))) {
    add(stands, x);
  } else if (u_isalnum(x)) {
    auto latin = as_latin(x);
    add(spells, latin.letter);
    if (latin.stroke != 0)
      add(accent, latin.stroke);
  } else {
    add(separates, 0);
  }
}

std::vector<folded_letter> fold(UChar32 x) {
  UErrorCode code = U_ZERO_ERROR;
  auto folding = icu::Normalizer2::getNFKCCasefoldInstance(code);
  auto decomposing = icu::Normalizer2::getNFDInstance(code);
  icu::UnicodeString parts{x};
  if (U_SUCCESS(code))
    parts = decomposing->normalize(folding->normalize(parts, code), code);
  std::vector<folded_letter> result;
  for (int32_t i = 0; i < parts.length(); i = parts.moveIndex32(i, 1))
    add_letter(parts.char32At(i), result);
  return result;
}

} // namespace

const std::vector<folded_letter>& folded_letters(char32_t x) {
  thread_local std::unordered_map<char32_t, std::vector<folded_letter>> known;
  if (known.size() >= remembered_code_points)
    known.clear();
  auto [at, is_new] = known.try_emplace(x);
  if (is_new)
    at->second = fold(static_cast<UChar32>(x));
  return at->second;
}

} // namespace parley::core
