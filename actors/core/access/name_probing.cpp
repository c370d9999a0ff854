#include "actors/core/access/name_probing.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

bool can_be_guessed(std::string_view name) {
  return !name.empty() && !is_derived_name(normalize_name(name).value_or(""));
}

bool may_probe(const wire::client_body& x) {
  if (auto profile = std::get_if<wire::ask_profile>(&x))
    return can_be_guessed(profile->name);
  if (auto avatar = std::get_if<wire::get_avatar>(&x))
    return can_be_guessed(avatar->name);
  if (auto contact = std::get_if<wire::change_contact>(&x))
    return can_be_guessed(contact->name);
  if (auto report = std::get_if<wire::report>(&x))
    return can_be_guessed(report->user);
  if (auto keys = std::get_if<wire::ask_keys>(&x))
    return std::ranges::any_of(keys->names, can_be_guessed);
  auto people = std::get_if<wire::ask_people>(&x);
  return people == nullptr || std::ranges::any_of(people->names, can_be_guessed);
}

} // namespace parley::core
