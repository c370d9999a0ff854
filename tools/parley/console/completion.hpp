#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::chat {

/// A command and what stands behind it, as help shows it: NAME is a person, ROOM a room,
/// PATH a file, a|b one of these, ... more of the same.
struct command_shape {
  std::string_view verb; ///< One word, or two.
  std::string_view words;
};

struct vocabulary {
  std::vector<command_shape> commands;
  std::vector<std::string> people;
  std::vector<std::string> rooms;
  std::vector<std::string> topics;
};

/// What the word may become that begins at `start` and ends with the line; nothing if it
/// names a file.
std::optional<std::vector<std::string>> complete(std::string_view line, size_t start,
                                                 const vocabulary& known);

/// With what all of them begin, in whole characters.
std::string common_start(const std::vector<std::string>& words);

} // namespace parley::chat
