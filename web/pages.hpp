#pragma once

#include <span>
#include <string_view>

namespace parley {

/// A file that web/build.sh has made, and that is part of the program.
struct embedded_file {
  std::string_view site; ///< "chat", "dashboard" or "library".
  std::string_view path; ///< As in a URL: "/index.html".
  std::string_view type;
  std::string_view plain;
  std::string_view packed; ///< The same, compressed with gzip.
};

std::span<const embedded_file> embedded_files() noexcept;

/// Returns an empty file if the site has none with this path.
embedded_file find_embedded(std::string_view site, std::string_view path) noexcept;

} // namespace parley
