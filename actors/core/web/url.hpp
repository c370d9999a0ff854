#pragma once

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <string_view>

// Paths and queries of URLs (RFC 3986).

namespace parley::core {

/// With %41 read as A; nothing if it is malformed.
std::optional<std::string> decode_percent(std::string_view text);

/// Returns the parameters of a query, each as a text. Throws wire::bad_json if one is malformed or
/// given twice.
nlohmann::json read_query(std::string_view query);

} // namespace parley::core
