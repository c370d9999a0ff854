#pragma once

#include "schema/error.hpp"
#include "schema/ids.hpp"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace parley::core {

/// A user and their name.
using person = std::pair<user_id, std::string>;

/// As a request to a room lists them.
using people = std::vector<person>;

/// Points into `who`.
inline std::vector<std::string_view> names_of(const people& who) {
  std::vector<std::string_view> result;
  for (auto& [user, name] : who)
    result.emplace_back(name);
  return result;
}

inline std::vector<user_id> ids_of(const people& who) {
  std::vector<user_id> result;
  for (auto& [user, name] : who)
    result.push_back(user);
  return result;
}

/// Adds to `out` who these names are, each user once. `culprit` is one that is no name.
ec read_names(const std::vector<std::string_view>& names, people& out, std::string_view& culprit);

} // namespace parley::core
