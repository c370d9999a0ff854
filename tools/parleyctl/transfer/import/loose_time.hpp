#pragma once

#include "schema/ids.hpp"

#include <nlohmann/json.hpp>

#include <optional>

namespace parley::ctl::transfer {

/// Reads a time as other systems write it. Returns nothing for any other value, and for a time that
/// is not after the start of 1970.
///
///   2024-03-01T09:00:00.25+01:00      RFC 3339; also with a blank for the T, or without - and :
///   2024-03-01 09:00, 2024-03-01      without a zone it is UTC
///   Fri, 1 Mar 2024 09:00:00 +0100    RFC 2822
///   1709283660, "1709283660.000200"   seconds, milli-, micro- or nanoseconds, told apart by their
///                                     size, which works from March 1973 on
std::optional<time_us> read_loose_time(const nlohmann::json& x);

} // namespace parley::ctl::transfer
