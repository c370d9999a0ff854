#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

namespace parley::ctl::transfer {

/// Where a line of a file begins.
struct line_place {
  uint64_t offset = 0; ///< In bytes.
  uint64_t number = 1;
};

/// Reads the lines of a file of any size, and passes over blank ones. The file is UTF-8, with a
/// byte-order mark or without, or UTF-16 with one. Lines end with LF or CRLF.
class line_reader {
public:
  /// No valid line is nearly as long.
  static constexpr size_t line_bytes = 32 << 20;

  /// Throws command_failed, as next() does, if the file cannot be read.
  explicit line_reader(const std::filesystem::path& file, line_place from = {});

  /// Goes to the next line. Returns false at the end of the file.
  bool next();

  /// The line in UTF-8, without blanks around it. Throws wire::bad_json if it is no text.
  std::string_view text() const;

  line_place place() const noexcept {
    return place_;
  }

private:
  bool fill();
  size_t bytes_to_line_end() const;
  bool read_bytes();
  void decode();

  std::string name_;
  std::ifstream in_;
  std::string utf16_mark_;                                 ///< Empty for UTF-8.
  std::vector<char> buffer_ = std::vector<char>(16 << 10); ///< It splits no unit of UTF-16.
  std::string_view unread_;
  line_place place_;
  line_place next_;
  std::string line_;
  std::string fault_;
};

} // namespace parley::ctl::transfer
