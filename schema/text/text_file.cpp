#include "schema/text/text_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <fstream>
#include <sstream>
#include <system_error>

namespace parley {

namespace {

constexpr std::string_view utf8_mark = "\xef\xbb\xbf";
constexpr std::string_view little_endian_mark = "\xff\xfe";
constexpr std::string_view big_endian_mark = "\xfe\xff";

constexpr uint32_t first_high = 0xd800;
constexpr uint32_t first_low = 0xdc00;
constexpr uint32_t last_low = 0xdfff;

size_t line_at_end_of(std::string_view text) {
  return 1 + static_cast<size_t>(std::count(text.begin(), text.end(), '\n'));
}

void append_utf8(std::string& out, uint32_t c) {
  auto add = [&out](uint32_t byte) { out += static_cast<char>(byte); };
  if (c < 0x80)
    return add(c);
  if (c < 0x800) {
    add(0xc0 | c >> 6);
  } else if (c < 0x10000) {
    add(0xe0 | c >> 12);
    add(0x80 | (c >> 6 & 0x3f));
  } else {
    add(0xf0 | c >> 18);
    add(0x80 | (c >> 12 & 0x3f));
    add(0x80 | (c >> 6 & 0x3f));
  }
  add(0x80 | (c & 0x3f));
}

/// Appends; what is wrong with the character behind it, or nothing.
std::string_view decode_utf16(std::string_view bytes, bool little, std::string& out) {
  auto unit = [bytes, little](size_t at) -> uint32_t {
    auto one = static_cast<uint8_t>(bytes[at]);
    auto two = static_cast<uint8_t>(bytes[at + 1]);
    return little ? two << 8u | one : one << 8u | two;
  };
  size_t at = 0;
  for (; at + 1 < bytes.size(); at += 2) {
    auto c = unit(at);
    if (c < first_high || c > last_low) {
      append_utf8(out, c);
      continue;
    }
    auto low = at + 3 < bytes.size() ? unit(at + 2) : 0;
    if (c >= first_low || low < first_low || low > last_low)
      return "half a character of UTF-16";
    append_utf8(out, 0x10000 + ((c - first_high) << 10) + (low - first_low));
    at += 2;
  }
  return at == bytes.size() ? "" : "the file ends within a character of UTF-16";
}

void drop_carriage_returns(std::string& text) {
  auto to = text.begin();
  for (auto from = text.begin(); from != text.end(); ++from)
    if (*from != '\r' || from + 1 == text.end() || from[1] != '\n')
      *to++ = *from;
  text.erase(to, text.end());
}

/// Whether a line ends where `std::getline` stopped: a byte like \n may be half of
/// another character.
bool ends_line(std::string_view bytes, std::ifstream& in) {
  if (bytes.starts_with(little_endian_mark))
    return bytes.size() % 2 == 0 && in.peek() == 0;
  if (bytes.starts_with(big_endian_mark))
    return bytes.size() % 2 == 1 && bytes.back() == 0;
  return true;
}

status cannot_read(const std::filesystem::path& file, int error) {
  auto why = error == 0 ? "it is no file" : std::generic_category().message(error);
  return {ec::malformed, "cannot read " + file.string() + ": " + why};
}

} // namespace

status wrong_line(const std::string& name, size_t line, std::string_view why) {
  return {ec::malformed, name + ":" + std::to_string(line) + ": " + std::string{why}};
}

status decode_text(std::string_view bytes, const std::string& name, std::string& text) {
  text.clear();
  auto little = bytes.starts_with(little_endian_mark);
  std::string_view wrong;
  if (little || bytes.starts_with(big_endian_mark))
    wrong = decode_utf16(bytes.substr(little_endian_mark.size()), little, text);
  else
    text = bytes.substr(bytes.starts_with(utf8_mark) ? utf8_mark.size() : 0);
  if (!wrong.empty())
    return wrong_line(name, line_at_end_of(text), wrong);
  if (auto zero = text.find('\0'); zero != std::string::npos)
    return wrong_line(name, line_at_end_of(std::string_view{text}.substr(0, zero)),
                      "no text; if an editor wrote it, save it as UTF-8");
  drop_carriage_returns(text);
  return {};
}

status read_text_file(const std::filesystem::path& file, text_file& out) {
  errno = 0;
  std::ifstream in{file, std::ios::binary};
  std::ostringstream all;
  if (!in || (in.peek() != std::ifstream::traits_type::eof() && !(all << in.rdbuf())) || in.bad())
    return cannot_read(file, errno);
  out.bytes = std::move(all).str();
  return decode_text(out.bytes, file.string(), out.text);
}

status read_first_line(const std::filesystem::path& file, text_file& out) {
  errno = 0;
  std::ifstream in{file, std::ios::binary};
  out.bytes.clear();
  for (std::string piece; std::getline(in, piece); out.bytes += '\n') {
    out.bytes += piece;
    if (in.eof() || ends_line(out.bytes, in))
      break;
  }
  if (!in.is_open() || in.bad())
    return cannot_read(file, errno);
  if (out.bytes.empty() && in.eof())
    return {ec::malformed, file.string() + " is empty"};
  auto line = out.bytes;
  if (line.starts_with(big_endian_mark) && line.size() % 2 == 1)
    line.pop_back(); // The first half of the line's end.
  auto done = decode_text(line, file.string(), out.text);
  if (out.text.ends_with('\r'))
    out.text.pop_back();
  return done;
}

} // namespace parley
