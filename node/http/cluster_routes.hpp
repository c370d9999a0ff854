#pragma once

#include "schema/admin.hpp"
#include "schema/json/fields.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley {

/// Reads a request about nodes, the cluster, its backups or its operators. Returns nothing if there
/// is no such route. Throws wire::bad_json.
std::optional<admin::request_body> read_cluster_call(std::string_view method,
                                                     const std::vector<std::string>& path,
                                                     wire::fields& in, time_us now);

} // namespace parley
