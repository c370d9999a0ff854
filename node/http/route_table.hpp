#pragma once

#include "schema/admin.hpp"
#include "schema/json/fields.hpp"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace parley {

/// The input of a route at the operator's port.
struct route_input {
  std::vector<std::string> names; ///< The parts of the path that stand for each `*`.
  wire::fields& in;
  time_us now = 0;

  std::string text(std::string_view field) const {
    return std::string{in.get<std::string_view>(field)};
  }

  std::string needed_text(std::string_view field) const {
    return std::string{in.need<std::string_view>(field)};
  }
};

struct operator_route {
  std::string_view pattern; ///< Such as "POST users/*/close".
  admin::request_body (*read)(const route_input&);
};

/// Returns nothing if no route fits. Throws wire::bad_json.
inline std::optional<admin::request_body> read_route(std::span<const operator_route> routes,
                                                     std::string_view method,
                                                     const std::vector<std::string>& path,
                                                     wire::fields& in, time_us now) {
  for (auto& route : routes) {
    route_input input{{}, in, now};
    auto seen = std::string{method} + " ";
    for (auto& part : path) {
      auto is_name = route.pattern.starts_with(seen + "*");
      if (is_name)
        input.names.push_back(part);
      seen += (is_name ? "*" : part) + "/";
    }
    if (seen == std::string{route.pattern} + "/")
      return route.read(input);
  }
  return std::nullopt;
}

} // namespace parley
