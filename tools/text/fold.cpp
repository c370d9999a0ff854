#include "tools/text/fold.hpp"

#include "tools/text/printable.hpp"
#include "tools/text/utf8.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cwchar>

namespace parley::text {

namespace {

/// Of what a line has besides its end.
constexpr size_t gutter = next_line.size() - 1;

/// Narrower ones cannot be helped.
constexpr size_t least_columns = 20;

bool is_blank(char32_t c) noexcept {
  return c == ' ' || c == '\t' || c == 0xa0 || (c >= 0x2000 && c <= 0x200a) || c == 0x202f
         || c == 0x205f || c == 0x3000;
}

size_t width_of(char32_t c) {
  if (c < 0x80)
    return c == '\t' ? 8 : 1;
  auto width = ::wcwidth(static_cast<wchar_t>(c));
  return width < 0 ? 1 : static_cast<size_t>(width);
}

/// Up to the next blank, and what that is.
struct word {
  size_t bytes = 0;
  size_t width = 0;
  bool plain = true; ///< As addresses are: other letters may look like blanks.
};

word first_word(std::string_view text) {
  word result;
  while (result.bytes < text.size()) {
    auto rest = text.substr(result.bytes);
    if (rest.starts_with("\x1b[")) { // A colour.
      result.bytes += std::min(rest.find('m'), rest.size() - 1) + 1;
      continue;
    }
    auto c = first_of(rest);
    if (is_blank(c.code) && result.bytes != 0)
      break;
    result.bytes += c.bytes;
    result.width += width_of(c.code);
    result.plain = result.plain && c.code < 0x80;
    if (is_blank(c.code))
      break;
  }
  return result;
}

std::string fold_line(std::string_view line, size_t columns) {
  std::string result;
  size_t at = 0;
  while (!line.empty()) {
    auto next = first_word(line);
    auto piece = line.substr(0, next.bytes);
    line.remove_prefix(next.bytes);
    if (at != 0 && at + next.width > columns) {
      result.erase(result.find_last_not_of(' ') + 1);
      result += next_line;
      at = gutter;
      if (next.width == 1 && piece == " ")
        continue; // The line's end stands for it.
    }
    if (next.plain || at + next.width <= columns) {
      result += piece;
      at += next.width;
      continue;
    }
    for (character c; !piece.empty(); piece.remove_prefix(c.bytes)) {
      c = first_of(piece);
      if (at + width_of(c.code) > columns) {
        result += next_line;
        at = gutter;
      }
      result += piece.substr(0, c.bytes);
      at += width_of(c.code);
    }
  }
  return result;
}

} // namespace

std::string fold(std::string_view text, size_t columns) {
  if (columns < least_columns)
    return std::string{text};
  std::string result;
  for (;;) {
    auto end = text.find('\n');
    result += fold_line(text.substr(0, end), columns);
    if (end == std::string_view::npos)
      return result;
    result += '\n';
    text.remove_prefix(end + 1);
  }
}

size_t columns_of(std::string_view text) {
  size_t result = 0;
  for (character c; !text.empty(); text.remove_prefix(c.bytes)) {
    c = first_of(text);
    result += width_of(c.code);
  }
  return result;
}

std::string_view first_columns(std::string_view text, size_t columns) {
  size_t bytes = 0;
  for (size_t used = 0; bytes < text.size();) {
    auto c = first_of(text.substr(bytes));
    used += width_of(c.code);
    if (used > columns)
      break;
    bytes += c.bytes;
  }
  return text.substr(0, bytes);
}

size_t terminal_columns() {
  winsize size{};
  return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

} // namespace parley::text
