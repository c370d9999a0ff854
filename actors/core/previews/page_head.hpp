#pragma once

#include <string>
#include <string_view>

// Reads the head of an HTML page in one pass. It builds no tree, so its time follows the bytes and
// its memory is fixed, whatever the page holds.

namespace parley::core {

/// The metadata in a page's head. Each field is one line of valid UTF-8 within its limit, or empty.
struct page_head {
  std::string title;
  std::string description;
  std::string site;
  std::string picture;            ///< A URL, which may be relative.
  std::string fallback_picture{}; ///< The same, in case that one is unusable.
  std::string base{};             ///< The URL that those are relative to, if it is not the page's.
};

/// `type` is the answer's Content-Type. The page may be cut off anywhere.
page_head read_page_head(std::string_view page, std::string_view type);

/// Returns true if a head with a title ends within these first bytes of a page.
bool has_whole_head(std::string_view page);

} // namespace parley::core
