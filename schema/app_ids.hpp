#pragma once

#include "schema/ids.hpp"

#include <string>
#include <string_view>

// An app's own ids of users and keys of rooms become names and ids by a keyed hash. Without the
// deployment's id secret nobody can compute or reverse them. DO NOT CHANGE the hashes.

namespace parley {

inline constexpr std::string_view app_id_mark = "id:";
inline constexpr std::string_view room_key_mark = "key:";

/// Whether the text may be an app's id or key: 1 to limits::app_id_bytes of UTF-8.
bool is_app_id(std::string_view x) noexcept;

/// Returns u- and 26 letters of base32.
std::string derived_name(std::string_view secret, std::string_view app_id);

/// Whether a normalized name has the form of derived ones. Only an app's id creates its account.
bool is_derived_name(std::string_view name) noexcept;

conversation_id room_of_key(std::string_view secret, std::string_view key);

} // namespace parley
