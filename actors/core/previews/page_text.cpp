#include "actors/core/previews/page_text.hpp"

#include "actors/core/previews/ascii.hpp"

#include <unicode/uchar.h>
#include <unicode/unistr.h>

#include <charconv>

namespace parley::core {

namespace {

/// The bytes of the longest character reference that is read, such as `&#x0001f600;`.
constexpr size_t reference_bytes = 12;

/// The names of the characters from U+00A0 on.
constexpr std::string_view latin_names[]{
  "nbsp",   "iexcl",  "cent",   "pound",  "curren", "yen",    "brvbar", "sect",   "uml",
  "copy",   "ordf",   "laquo",  "not",    "shy",    "reg",    "macr",   "deg",    "plusmn",
  "sup2",   "sup3",   "acute",  "micro",  "para",   "middot", "cedil",  "sup1",   "ordm",
  "raquo",  "frac14", "frac12", "frac34", "iquest", "Agrave", "Aacute", "Acirc",  "Atilde",
  "Auml",   "Aring",  "AElig",  "Ccedil", "Egrave", "Eacute", "Ecirc",  "Euml",   "Igrave",
  "Iacute", "Icirc",  "Iuml",   "ETH",    "Ntilde", "Ograve", "Oacute", "Ocirc",  "Otilde",
  "Ouml",   "times",  "Oslash", "Ugrave", "Uacute", "Ucirc",  "Uuml",   "Yacute", "THORN",
  "szlig",  "agrave", "aacute", "acirc",  "atilde", "auml",   "aring",  "aelig",  "ccedil",
  "egrave", "eacute", "ecirc",  "euml",   "igrave", "iacute", "icirc",  "iuml",   "eth",
  "ntilde", "ograve", "oacute", "ocirc",  "otilde", "ouml",   "divide", "oslash", "ugrave",
  "uacute", "ucirc",  "uuml",   "yacute", "thorn",  "yuml"};

constexpr std::pair<std::string_view, char32_t> other_names[]{
  {"amp", 0x26},      {"lt", 0x3c},       {"gt", 0x3e},       {"quot", 0x22},    {"apos", 0x27},
  {"OElig", 0x152},   {"oelig", 0x153},   {"Scaron", 0x160},  {"scaron", 0x161}, {"ensp", 0x2002},
  {"emsp", 0x2003},   {"thinsp", 0x2009}, {"zwnj", 0x200c},   {"zwj", 0x200d},   {"lrm", 0x200e},
  {"rlm", 0x200f},    {"ndash", 0x2013},  {"mdash", 0x2014},  {"lsquo", 0x2018}, {"rsquo", 0x2019},
  {"sbquo", 0x201a},  {"ldquo", 0x201c},  {"rdquo", 0x201d},  {"bdquo", 0x201e}, {"bull", 0x2022},
  {"hellip", 0x2026}, {"lsaquo", 0x2039}, {"rsaquo", 0x203a}, {"euro", 0x20ac},  {"trade", 0x2122},
  {"larr", 0x2190},   {"rarr", 0x2192},   {"minus", 0x2212},  {"hearts", 0x2665}};

/// Returns ICU's name for a charset. ICU gets no name from a page, for it would look for such a
/// file.
const char* converter_for(std::string_view charset) {
  for (auto name : {"iso-8859-1", "latin1", "us-ascii"}) // Browsers read them so.
    if (ascii::is(charset, name))
      return "windows-1252";
  if (ascii::is(charset, "gb2312"))
    return "gbk";
  for (auto name : {"big5",         "euc-jp",       "euc-kr",       "gb18030",      "gbk",
                    "iso-8859-2",   "iso-8859-5",   "iso-8859-7",   "iso-8859-9",   "iso-8859-15",
                    "koi8-r",       "koi8-u",       "shift_jis",    "windows-874",  "windows-1250",
                    "windows-1251", "windows-1252", "windows-1253", "windows-1254", "windows-1255",
                    "windows-1256", "windows-1257", "windows-1258"})
    if (ascii::is(charset, name))
      return name;
  return "utf-8";
}

icu::UnicodeString decoded(std::string_view bytes, const char* converter) {
  return {bytes.data(), static_cast<int32_t>(bytes.size()), converter};
}

/// HTML reads the numbers below 256 as bytes of windows-1252.
UChar32 numbered_letter(std::string_view digits) {
  auto is_hex = digits.starts_with('x') || digits.starts_with('X');
  auto end = digits.data() + digits.size();
  UChar32 x = 0;
  if (std::from_chars(digits.data() + (is_hex ? 1 : 0), end, x, is_hex ? 16 : 10).ptr != end)
    return 0;
  if (x <= 0 || x > UCHAR_MAX_VALUE || U_IS_SURROGATE(x))
    return 0xfffd;
  return x < 256 ? decoded(std::string(1, static_cast<char>(x)), "windows-1252").char32At(0) : x;
}

/// Returns 0 if the text between `&` and `;` means nothing.
UChar32 referenced_letter(std::string_view name) {
  if (name.starts_with('#'))
    return numbered_letter(name.substr(1));
  if (auto at = std::ranges::find(latin_names, name); at != std::end(latin_names))
    return 0xa0 + static_cast<UChar32>(at - latin_names);
  for (auto [known, letter] : other_names)
    if (name == known)
      return static_cast<UChar32>(letter);
  return 0;
}

/// Returns the letter or the reference at `at`, and moves behind it.
UChar32 next_letter(const icu::UnicodeString& text, int32_t& at) {
  auto letter = text.char32At(at);
  at += U16_LENGTH(letter);
  auto end = letter == '&' ? text.indexOf(u';', at, reference_bytes - 1) : -1;
  if (end < 0)
    return letter;
  std::string name;
  auto meant = referenced_letter(text.tempSubStringBetween(at, end).toUTF8String(name));
  if (meant == 0)
    return letter;
  at = end + 1;
  return meant;
}

} // namespace

std::string page_text(std::string_view written, std::string_view charset, size_t most) {
  auto text = decoded(written.substr(0, most * reference_bytes), converter_for(charset));
  std::string result;
  std::string next;
  for (int32_t at = 0; at < text.length();) {
    auto letter = next_letter(text, at);
    if (u_isUWhiteSpace(letter) || u_isISOControl(letter)) {
      next.assign(result.empty() ? 0 : 1, ' ');
    } else if (!u_hasBinaryProperty(letter, UCHAR_BIDI_CONTROL)) {
      if (result.size() + icu::UnicodeString{letter}.toUTF8String(next).size() > most)
        break;
      result += next;
      next.clear();
    }
  }
  return result;
}

} // namespace parley::core
