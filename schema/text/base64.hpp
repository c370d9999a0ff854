#pragma once

#include <string>
#include <string_view>

namespace parley {

/// With the usual letters, and = at the end.
std::string to_base64(std::string_view bytes);

/// Empty if it is not that.
std::string from_base64(std::string_view text);

} // namespace parley
