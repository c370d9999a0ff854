#include "tools/parleyctl/transfer/import/line_reader.hpp"

#include "schema/json/request.hpp"
#include "schema/text/text_file.hpp"
#include "tools/parleyctl/console.hpp"

#include <algorithm>
#include <utility>

namespace parley::ctl::transfer {

line_reader::line_reader(const std::filesystem::path& file, line_place from)
    : name_(file.string()), in_(file, std::ios::binary), next_(from) {
  if (!in_)
    throw command_failed{failed, "cannot read " + name_};
  std::string start(2, '\0');
  in_.read(start.data(), 2);
  if (start == "\xff\xfe" || start == "\xfe\xff")
    utf16_mark_ = start;
  next_.offset = std::max<uint64_t>(next_.offset, utf16_mark_.size());
  in_.clear();
  in_.seekg(static_cast<std::streamoff>(next_.offset));
}

bool line_reader::next() {
  while (read_bytes()) {
    decode();
    if (!line_.empty() || !fault_.empty())
      return true;
  }
  return false;
}

std::string_view line_reader::text() const {
  if (!fault_.empty())
    throw wire::bad_json{fault_};
  return line_;
}

/// Returns false at the end of the file.
bool line_reader::fill() {
  in_.read(buffer_.data(), std::ssize(buffer_));
  if (in_.bad())
    throw command_failed{failed, "cannot read " + name_};
  unread_ = {buffer_.data(), static_cast<size_t>(in_.gcount())};
  return !unread_.empty();
}

/// Returns how many unread bytes there are up to the end of a line, or 0 if they have none.
size_t line_reader::bytes_to_line_end() const {
  using namespace std::string_view_literals;
  auto end = utf16_mark_.empty() ? "\n"sv : utf16_mark_.front() == '\xff' ? "\n\0"sv : "\0\n"sv;
  auto at = unread_.find(end);
  while (at != std::string_view::npos && at % end.size() != 0)
    at = unread_.find(end, at + 1);
  return at == std::string_view::npos ? 0 : at + end.size();
}

bool line_reader::read_bytes() {
  place_ = next_;
  ++next_.number;
  line_.clear();
  fault_.clear();
  for (size_t to_end = 0; to_end == 0 && (!unread_.empty() || fill());) {
    to_end = bytes_to_line_end();
    auto part = to_end == 0 ? unread_ : unread_.substr(0, to_end);
    if (line_.size() <= line_bytes)
      line_.append(part);
    unread_.remove_prefix(part.size());
    next_.offset += part.size();
  }
  return !line_.empty();
}

void line_reader::decode() {
  constexpr std::string_view utf8_byte_order_mark = "\xef\xbb\xbf";
  constexpr std::string_view blanks = " \t\r\n";
  if (line_.size() > line_bytes)
    fault_ = "a line has at most " + std::to_string(line_bytes) + " bytes";
  else if (!utf16_mark_.empty()
           && !decode_text(utf16_mark_ + std::exchange(line_, {}), name_, line_).ok())
    fault_ = "the line is not valid UTF-16";
  if (line_.starts_with(utf8_byte_order_mark)) // Also where files were joined.
    line_.erase(0, utf8_byte_order_mark.size());
  line_.erase(line_.find_last_not_of(blanks) + 1);
  line_.erase(0, line_.find_first_not_of(blanks));
}

} // namespace parley::ctl::transfer
