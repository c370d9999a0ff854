#include "actors/core/room/members/people.hpp"

#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

ec read_names(const std::vector<std::string_view>& names, people& out, std::string_view& culprit) {
  for (auto given : names) {
    auto name = normalize_name(given);
    if (!name) {
      culprit = given;
      return ec::bad_name;
    }
    auto user = user_of(*name);
    person one{user, *std::move(name)};
    if (std::find(out.begin(), out.end(), one) == out.end())
      out.push_back(std::move(one));
  }
  return ec::none;
}

} // namespace parley::core
