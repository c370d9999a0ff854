#pragma once

#include "schema/error.hpp"

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

// Files that people edit: options, passwords, keys, texts. Whatever editor saved them, and
// on whatever system, they are read here and nowhere else.

namespace parley {

struct text_file {
  std::string text;  ///< UTF-8 without a byte-order mark; each line ends with \n alone.
  std::string bytes; ///< As they stand, also when they are no text.
};

/// The text of `bytes`: UTF-8, with a byte-order mark or without, or UTF-16 with one. An
/// error is one line that begins "NAME:LINE: ". Bytes that are no UTF-8 stay as they are,
/// for names of files may have them.
status decode_text(std::string_view bytes, const std::string& name, std::string& text);

/// All of a file.
status read_text_file(const std::filesystem::path& file, text_file& out);

/// The first line of a file, without its end: a password, a token. Reads no further, so
/// that a pipe may stay open. An empty file is an error.
status read_first_line(const std::filesystem::path& file, text_file& out);

/// "FILE:LINE: why", for whoever finds something wrong in a text.
status wrong_line(const std::string& name, size_t line, std::string_view why);

} // namespace parley
