#pragma once

#include "schema/error.hpp"
#include "schema/grant.hpp"

namespace parley::core {

/// Notes when an issuer ends, and forgets the issuers that no token needs any more. Changes may
/// come twice and in any order; one that is outdated returns `unchanged`.
ec apply(const issuer_end& x, issuer_ends& to, time_us now);

} // namespace parley::core
