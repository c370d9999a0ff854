#include "actors/core/previews/page_text.hpp"

#include "actors/core/previews/ascii.hpp"
#include "actors/core/previews/named_characters.hpp"

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <charconv>

namespace parley::core {

namespace {

/// The bytes of the longest numeric reference that is read, such as `&#x0001f600;`.
constexpr size_t reference_bytes = 12;

constexpr size_t longest_label = 32;

struct encoding {
  const char* converter; ///< ICU's name.
  std::string_view labels;
};

/// The legacy encodings and their labels in the WHATWG Encoding Standard, except those that do not
/// keep ASCII's bytes for the markup. A converter's own name is a label, too.
constexpr encoding encodings[]{
  {"big5-hkscs", "big5 cn-big5 csbig5 x-x-big5"},
  {"euc-jp", "cseucpkdfmtjapanese x-euc-jp"},
  {"gb18030", "chinese csgb2312 csiso58gb231280 gb2312 gb_2312 gb_2312-80 gbk iso-ir-58 x-gbk"},
  {"ibm866", "866 cp866 csibm866"},
  {"iso-8859-2", "csisolatin2 iso-ir-101 iso_8859-2:1987 l2 latin2"},
  {"iso-8859-3", "csisolatin3 iso-ir-109 iso_8859-3:1988 l3 latin3"},
  {"iso-8859-4", "csisolatin4 iso-ir-110 iso_8859-4:1988 l4 latin4"},
  {"iso-8859-5", "csisolatincyrillic cyrillic iso-ir-144 iso_8859-5:1988"},
  {"iso-8859-6", "arabic asmo-708 csiso88596e csiso88596i csisolatinarabic ecma-114 iso-8859-6-e "
                 "iso-8859-6-i iso-ir-127 iso_8859-6:1987"},
  {"iso-8859-7",
   "csisolatingreek ecma-118 elot_928 greek greek8 iso-ir-126 iso_8859-7:1987 sun_eu_greek"},
  {"iso-8859-8", "csiso88598e csiso88598i csisolatinhebrew hebrew iso-8859-8-e iso-8859-8-i "
                 "iso-ir-138 iso_8859-8:1988 logical visual"},
  {"iso-8859-10", "csisolatin6 iso-ir-157 l6 latin6"},
  {"iso-8859-13", ""},
  {"iso-8859-14", ""},
  {"iso-8859-15", "csisolatin9 l9"},
  {"koi8-r", "cskoi8r koi koi8"},
  {"koi8-u", "koi8-ru"},
  {"macintosh", "csmacintosh mac x-mac-roman"},
  {"shift_jis", "csshiftjis ms932 ms_kanji sjis windows-31j x-sjis"},
  {"windows-874", "dos-874 iso-8859-11 tis-620"},
  {"windows-949", "cseuckr csksc56011987 euc-kr iso-ir-149 korean ks_c_5601-1987 ks_c_5601-1989 "
                  "ksc5601"},
  {"windows-1250", "cp1250 x-cp1250"},
  {"windows-1251", "cp1251 x-cp1251"},
  {"windows-1252", "ansi_x3.4-1968 ascii cp1252 cp819 csisolatin1 ibm819 iso-8859-1 iso-ir-100 "
                   "iso_8859-1:1987 l1 latin1 us-ascii x-cp1252"},
  {"windows-1253", "cp1253 x-cp1253"},
  {"windows-1254", "cp1254 csisolatin5 iso-8859-9 iso-ir-148 iso_8859-9:1989 l5 latin5 x-cp1254"},
  {"windows-1255", "cp1255 x-cp1255"},
  {"windows-1256", "cp1256 x-cp1256"},
  {"windows-1257", "cp1257 x-cp1257"},
  {"windows-1258", "cp1258 x-cp1258"},
  {"x-mac-cyrillic", "x-mac-ukrainian"}};

/// Returns ICU's name for a charset. ICU gets no name from a page, for it would look for such a
/// file. Its comparison ignores case and punctuation, which covers the other spellings of labels.
const char* converter_for(std::string_view charset) {
  auto is_meant = [wanted = std::string{charset}](std::string_view label) {
    return ucnv_compareNames(wanted.c_str(), std::string{label}.c_str()) == 0;
  };
  if (charset.empty() || charset.size() > longest_label || is_meant("utf-8"))
    return "utf-8";
  for (auto [converter, labels] : encodings) {
    if (is_meant(converter))
      return converter;
    for (; !labels.empty(); ascii::take(labels, 1))
      if (is_meant(ascii::take(labels, labels.find(' '))))
        return converter;
  }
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

/// Takes the number that follows an `&` at `at`. Returns false if there is none.
bool take_numbered(const icu::UnicodeString& text, int32_t& at, icu::UnicodeString& to) {
  auto end = text[at] == u'#' ? text.indexOf(u';', at, reference_bytes - 1) : -1;
  if (end < 0)
    return false;
  std::string digits;
  auto letter = numbered_letter(text.tempSubStringBetween(at + 1, end).toUTF8String(digits));
  if (letter == 0)
    return false;
  to.append(letter);
  at = end + 1;
  return true;
}

/// The same for a name. Without its `;` it is read as in an attribute, so that the parameters of a
/// link, as in `&copy=1`, stay.
bool take_named(const icu::UnicodeString& text, int32_t& at, icu::UnicodeString& to) {
  std::string name;
  auto end = at;
  for (; text[end] < 0x80 && u_isalnum(text[end]); ++end)
    name += static_cast<char>(text[end]);
  if (text[end] == u';' || text[end] == u'=')
    name += static_cast<char>(text[end++]);
  auto found =
    std::ranges::lower_bound(named_characters, std::string_view{name}, {}, &named_character::name);
  if (found == std::end(named_characters) || found->name != name)
    return false;
  to.append(static_cast<UChar32>(found->first));
  if (found->second != 0)
    to.append(static_cast<UChar32>(found->second));
  at = end;
  return true;
}

icu::UnicodeString without_references(const icu::UnicodeString& text) {
  icu::UnicodeString result;
  for (int32_t at = 0; at < text.length();) {
    auto unit = text[at++];
    if (unit != u'&' || !(take_numbered(text, at, result) || take_named(text, at, result)))
      result.append(unit);
  }
  return result;
}

} // namespace

std::string page_text(std::string_view written, std::string_view charset, size_t most) {
  auto text =
    without_references(decoded(written.substr(0, most * reference_bytes), converter_for(charset)));
  std::string result;
  std::string next;
  for (int32_t at = 0; at < text.length(); at = text.moveIndex32(at, 1)) {
    auto letter = text.char32At(at);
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
