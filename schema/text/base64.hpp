#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace parley {

/// With the usual letters, and = at the end.
std::string to_base64(std::string_view bytes);

/// Empty if it is not that.
std::string from_base64(std::string_view text);

/// Reads the letters for URLs (RFC 4648, 5), with = at the end or without. Returns nothing for
/// other texts.
std::optional<std::string> from_base64_url(std::string_view text);

} // namespace parley
