#pragma once

#include <string_view>
#include <vector>

namespace parley::wire {

struct named_schema {
  std::string_view name;
  std::string_view text; ///< In JSON. It refers to others as #/components/schemas/NAME.
};

/// Returns the JSON Schemas of all types of client.capnp and json.capnp. schema/generator writes
/// the definition.
std::vector<named_schema> api_schemas();

} // namespace parley::wire
