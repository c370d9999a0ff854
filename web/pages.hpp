#pragma once

#include <array>
#include <string_view>

namespace parley {

/// A file, and the same compressed with gzip.
struct page_bytes {
  std::string_view plain;
  std::string_view packed;
};

/// The web chat: one HTML file.
page_bytes chat_page() noexcept;

/// A file of the web chat that browsers take only from a path of its own.
struct chat_file {
  std::string_view path;
  std::string_view type;
  page_bytes bytes;
};

/// The service worker, the manifest and the icon, which make the chat installable.
std::array<chat_file, 3> chat_files() noexcept;

/// The JavaScript library: one module.
page_bytes client_library() noexcept;

/// The library's module for sealed conversations. Pages load it on demand.
page_bytes sealed_library() noexcept;

} // namespace parley
