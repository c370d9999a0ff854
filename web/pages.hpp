#pragma once

#include <string_view>

namespace parley {

/// A file, and the same compressed with gzip.
struct page_bytes {
  std::string_view plain;
  std::string_view packed;
};

/// The web chat: one HTML file.
page_bytes chat_page() noexcept;

/// The JavaScript library: one module.
page_bytes client_library() noexcept;

/// The library's module for sealed conversations. Pages load it on demand.
page_bytes sealed_library() noexcept;

} // namespace parley
