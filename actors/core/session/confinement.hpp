#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/wire.hpp"

namespace parley::core {

// A confined user takes part in the conversations that a backend opens, and reaches nobody else.

/// Returns why a confined user may not ask this.
complaint check_confined(const wire::client_body& x);

/// Whether the answer to a confined user must not tell strangers from names that nobody has.
/// Derived names cannot be guessed, so profiles, blocks and reports may use them.
bool may_probe(const wire::client_body& x);

} // namespace parley::core
