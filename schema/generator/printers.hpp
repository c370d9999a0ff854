#pragma once

#include "schema/generator/model.hpp"

#include <ostream>
#include <string_view>

namespace parley::generator {

/// Prints FILE.mapping.hpp: `get_fields` and `put_fields` for each struct, which pair its fields
/// with the members of a plain struct by name, and for each enum a check of the plain one's values.
/// The code calls schema/mapping.hpp.
void print_mapping(const model& all, std::string_view file, std::ostream& out);

/// Prints client.json.hpp: `write` and `read` for each struct of client.capnp, and the words of
/// each enum and each union with a $tag. The code calls schema/json/forms.hpp.
void print_json_code(const model& all, std::ostream& out);

/// Prints the source of schema/json/api_schemas.hpp: a JSON Schema for each type of client.capnp
/// and json.capnp.
void print_json_schemas(const model& all, std::ostream& out);

} // namespace parley::generator
