#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/wire.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace parley::core {

// The fields of the feature `apps`: which requests have them, and their limits.

/// Returns the format of rows that all nodes must know for this request. An earlier build would
/// ignore new fields of old requests.
uint16_t format_of(const wire::client_body& x);

/// Returns what the request wants with its page. Null if it cannot ask for anything.
const wire::extras* extras_of(const wire::client_body& x);

/// An empty text passes.
complaint check_data(std::string_view x, size_t most);
complaint check_patch(std::string_view x, size_t most);
complaint check_directory(std::string_view x);

complaint check_tags(const std::vector<std::string_view>& xs);
complaint check_extras(const wire::extras& xs);
complaint check_lease(uint32_t seconds);

} // namespace parley::core
