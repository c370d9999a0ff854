#pragma once

#include "schema/wire.hpp"

namespace parley::core {

/// Returns true for a chosen name, and false for one that is derived from an app's id.
bool can_be_guessed(std::string_view name);

/// Whether the answer to a confined user must not tell strangers from names that nobody has.
/// Derived names cannot be guessed, so profiles, blocks and reports may use them.
bool may_probe(const wire::client_body& x);

} // namespace parley::core
