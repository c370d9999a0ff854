#pragma once

#include "schema/admin.hpp"

#include <string_view>

// What each key of the admin endpoint allows.

namespace parley::admin {

key_kind kind_of(operator_role x);

/// As the audit log has it.
std::string_view word_of(key_kind x);

/// Why this key may not ask that; empty if admin_table.hpp allows it.
std::string_view why_not(key_kind key, const request_body& x);

} // namespace parley::admin
