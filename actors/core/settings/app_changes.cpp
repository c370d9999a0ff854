#include "actors/core/settings/app_changes.hpp"

#include <utility>

namespace parley::core {

ec apply(const wire::put_settings& x, cluster_settings& to) {
  if (auto type = x.room_type.value_or("");
      !type.empty() && !find_named(to.rights.room_types, type))
    return ec::no_request;
  auto next = to.app;
  next.registration = x.registration.value_or(next.registration);
  next.directory = x.directory.value_or(to.app.directory);
  next.room_type = x.room_type.value_or(to.app.room_type);
  next.presence = x.presence.value_or(next.presence);
  next.search = x.search.value_or(next.search);
  return std::exchange(to.app, next) == next ? ec::unchanged : ec::none;
}

wire::app_settings shown(const app_settings& x) {
  return {x.registration, x.directory, x.room_type, x.presence, x.search};
}

} // namespace parley::core
