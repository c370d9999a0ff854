#pragma once

#include <string>
#include <string_view>

// Lines of the log: `key=value key="a value with blanks"`. A value in quotes is a JSON
// string, so that a line can be turned into an object without knowing what it says: what
// has no quotes and reads like a number is one.

namespace parley::logfmt {

/// Whether a string can stand for itself, and is not taken for a number, `true`, `false`
/// or `null`.
bool is_plain(std::string_view text) noexcept;

/// In quotes, as a JSON string without control characters, marks of direction or ends of lines of
/// any kind: whoever chose it can neither break or reorder the line, nor steer a terminal.
std::string quoted(std::string_view text);

/// The line as one JSON object with the same names. What is no such line becomes the
/// `text` of one.
std::string as_json(std::string_view line);

} // namespace parley::logfmt
