#include "actors/core/session/confinement.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

namespace {

bool can_be_guessed(std::string_view name) {
  return !name.empty() && !is_derived_name(normalize_name(name).value_or(""));
}

/// Returns what the request would do, or an empty text if it is allowed.
std::string_view forbidden_deed(const wire::client_body& x) {
  if (std::holds_alternative<wire::create_room>(x))
    return "create rooms";
  auto link = std::get_if<wire::change_links>(&x);
  if (std::holds_alternative<wire::invite>(x) || (link && link->what == wire::link_change::make))
    return "invite";
  auto privacy = std::get_if<wire::set_privacy>(&x);
  if (std::holds_alternative<wire::set_profile>(x) || (privacy && privacy->listed))
    return "change the profile";
  if (auto contact = std::get_if<wire::change_contact>(&x);
      contact && contact->what == wire::contact_change::request)
    return "ask for contacts";
  if (auto presence = std::get_if<wire::ask_presence>(&x);
      presence && std::ranges::any_of(presence->names, can_be_guessed))
    return "ask for the presence of names that are not derived";
  return {};
}

} // namespace

complaint check_confined(const wire::client_body& x) {
  auto deed = forbidden_deed(x);
  if (deed.empty())
    return ec::none;
  return {ec::forbidden, "a confined user cannot " + std::string{deed}};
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
