#pragma once

#include "schema/json/tape.hpp"

#include <string_view>

namespace parley::core {

/// Parses ordinary JSON with simdjson, to the value that wire::parse_json() gives. The result lasts
/// until this thread's next call. Returns null for a text that is broken, long or deep, that needs
/// mending, or that may repeat a name. The caller then asks that function, so it alone words the
/// refusals.
const wire::json_token* parse_ordinary_json(std::string_view text);

} // namespace parley::core
