#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace parley::text {

/// Breaks lines for a terminal of so many columns, at blanks, with `next_line` before what
/// goes on: else a terminal begins a new line where the writer of a text wants it, and the
/// text can look like a line of somebody else. Addresses stay whole. 0 columns: as it is.
/// Colours count nothing.
std::string fold(std::string_view text, size_t columns);

/// Returns how many columns of a terminal a printable text takes.
size_t columns_of(std::string_view text);

/// Returns the longest beginning of a printable text that fits into so many columns.
std::string_view first_columns(std::string_view text, size_t columns);

/// Of the terminal at standard output; 0 if it is none.
size_t terminal_columns();

} // namespace parley::text
