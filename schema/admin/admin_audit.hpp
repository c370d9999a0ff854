#pragma once

#include "schema/admin.hpp"

#include <string>
#include <string_view>

// What the audit log and the audit trail say of an operator's request.

namespace parley::admin {

/// Returns the key as both name it.
std::string_view name_of_key(const caller& by);

/// Returns what the request is about, as the field `about` of the log has it.
std::string subject_of(const request_body& x);

/// Returns the tenant that the command itself names, if any.
std::string_view tenant_named_in(const command_body& x);

/// Returns the record of an order, without its time and the tenant of its target.
record::audit audit_record_of(const caller& by, const request_body& x);

} // namespace parley::admin
