#pragma once

#include "schema/wire.hpp"

#include <string>

namespace parley {

/// The part of the cluster's settings that applies to the whole app. The defaults change nothing.
struct app_settings {
  wire::registration registration = wire::registration::local;
  std::string directory{};                                ///< Of new users and rooms.
  std::string room_type{};                                ///< Of new rooms.
  wire::visibility presence = wire::visibility::contacts; ///< Of new users.
  bool search = false;

  /// A bit for each wire::word_action whose list is not empty. The lists are rows of the keeper of
  /// shard 0, and are read only if there are any.
  uint8_t word_lists = 0;

  /// A tenant has a directory of its own for all that name none.
  std::string_view directory_in(std::string_view tenant) const noexcept {
    return tenant.empty() ? directory : std::string_view{};
  }

  friend bool operator==(const app_settings&, const app_settings&) = default;
};

} // namespace parley
