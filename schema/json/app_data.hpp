#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

// The app's own data on users, rooms, memberships and messages: the text of a JSON object.

namespace parley::wire {

/// Whether the text is a JSON object of at most limits::data_nesting levels.
bool is_app_data(std::string_view text);

/// Applies a merge patch (RFC 7396). Returns an empty text for an empty object, and nothing if the
/// result has more than `most` bytes. Both arguments are empty or app data.
std::optional<std::string> patch_data(std::string_view data, std::string_view patch, size_t most);

} // namespace parley::wire
