#pragma once

#include "persistence/objects/s3_request.hpp"

namespace parley {

/// Returns the request's headers, and those of AWS's signature version 4 if it has a signer.
///
/// libcurl could sign, but version 8.14 takes `%2B` in a query for a blank. A store then refuses
/// the second page of a listing, whose token may have a plus sign.
std::vector<std::string> signed_headers(const s3_request& x, time_us now);

/// Returns the header by which a store checks a body. A bucket with Object Lock demands it.
std::string checksum_header(std::string_view body);

} // namespace parley
