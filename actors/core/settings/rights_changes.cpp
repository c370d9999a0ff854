#include "actors/core/settings/rights_changes.hpp"

#include "schema/limits/policy.hpp"
#include "schema/room_presets.hpp"

namespace parley::core {

namespace {

/// A repeat changes nothing, so that a backend may set its tables at each start.
template <class T>
ec put_named(T x, std::vector<T>& all, size_t most) {
  auto known = find_named(all, x.name);
  if (known != nullptr && *known == x)
    return ec::unchanged;
  if (known == nullptr && all.size() >= most)
    return ec::too_many;
  (known != nullptr ? *known : all.emplace_back()) = std::move(x);
  return ec::none;
}

template <class T>
ec erase_named(std::string_view name, std::vector<T>& all) {
  return std::erase_if(all, [name](const T& x) { return x.name == name; }) != 0 ? ec::none
                                                                                : ec::no_request;
}

} // namespace

ec apply(const wire::room_type& x, rights_settings& to) {
  return put_named(declared_type(x), to.room_types, limits::room_types);
}

ec apply(const wire::delete_room_type& x, rights_settings& to) {
  return erase_named(x.type, to.room_types);
}

ec apply(const wire::rights_profile& x, rights_settings& to) {
  rights_profile made{std::string{x.profile}, set_named(user_rights, x.allow),
                      set_named(user_rights, x.deny)};
  return put_named(std::move(made), to.profiles, limits::rights_profiles);
}

ec apply(const wire::delete_profile& x, rights_settings& to) {
  return erase_named(x.profile, to.profiles);
}

wire::rights shown(const rights_settings& x) {
  wire::rights result;
  for (auto& type : x.room_types) {
    result.room_types.push_back({type.name,
                                 {},
                                 type.hide_member_events,
                                 type.threads_apart,
                                 type.push_every_message,
                                 type.watcher_role});
    for (auto& role : type.roles)
      result.room_types.back().roles.push_back(
        {role.name, names_in(permissions, role.can), role.rank});
  }
  for (auto& profile : x.profiles)
    result.profiles.push_back(
      {profile.name, names_in(user_rights, profile.allow), names_in(user_rights, profile.deny)});
  return result;
}

} // namespace parley::core
