#pragma once

#include "schema/file_ref.hpp"
#include "schema/identity.hpp"
#include "schema/wire.hpp"

#include <optional>
#include <string_view>

namespace parley {

/// The file that an avatar of the form `file:SHA256` names. Its size is not known.
inline std::optional<file_ref> avatar_file(std::string_view avatar) {
  constexpr std::string_view mark = "file:";
  auto hash = avatar.starts_with(mark) ? from_hex(avatar.substr(mark.size())) : std::nullopt;
  return hash ? file_ref::of(*hash, 0) : std::nullopt;
}

/// What a ticket for a user's picture names in place of a message. No conversation has this id.
inline wire::cursor avatar_place(user_id of) {
  return {{of.high, of.low}, 1};
}

} // namespace parley
