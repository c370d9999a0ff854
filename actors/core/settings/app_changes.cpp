#include "actors/core/settings/app_changes.hpp"

#include <utility>

namespace parley::core {

ec apply(const wire::app_settings& x, cluster_settings& to) {
  if (!x.room_type.empty() && find_named(to.rights.room_types, x.room_type) == nullptr)
    return ec::no_request;
  app_settings next{x.registration, std::string{x.directory}, std::string{x.room_type}, x.presence,
                    x.search,       to.app.word_lists};
  return std::exchange(to.app, next) == next ? ec::unchanged : ec::none;
}

wire::app_settings shown(const app_settings& x) {
  return {x.registration, x.directory, x.room_type, x.presence, x.search};
}

} // namespace parley::core
