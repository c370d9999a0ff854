#pragma once

#include "tests/support/read_file.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace parley::testing {

/// Returns all paths below `dir`. A running node may delete a subdirectory during the walk.
inline std::vector<std::filesystem::path> paths_below(const std::filesystem::path& dir) {
  for (;;) {
    try {
      return {std::filesystem::recursive_directory_iterator{dir}, {}};
    } catch (const std::filesystem::filesystem_error& error) {
      if (error.code() != std::errc::no_such_file_or_directory || !exists(dir))
        throw;
    }
  }
}

/// Files below a directory that hold these bytes, or that have them in their name, as
/// whoever finds the disk would look for them.
inline std::vector<std::string> places_of(std::string_view what, const std::filesystem::path& dir) {
  std::vector<std::string> result;
  for (auto& x : paths_below(dir)) {
    auto name = x.lexically_relative(dir).string();
    auto bytes = is_regular_file(x) ? read_file(x) : std::string{};
    if (name.find(what) != std::string::npos || bytes.find(what) != std::string::npos)
      result.push_back(name);
  }
  return result;
}

} // namespace parley::testing
