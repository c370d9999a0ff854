#pragma once

#include "schema/admin/operator_names.hpp"
#include "tools/parleyctl/options.hpp"

#include <optional>
#include <string>

// How an operator names users and conversations.

namespace parley::ctl {

/// Reads an id, or the names of the two of a direct chat with a comma between them.
std::optional<conversation_id> read_conversation(const std::string& text);

/// Returns names that ask the node for an app's ids and keys. They throw command_failed.
admin::operator_names names_at_node(const options& how);

/// These take a text that has passed check_user() or check_conversation(), and throw
/// command_failed.
admin::addressee user_named(const options& how, const std::string& text);
conversation_id conversation_named(const options& how, const std::string& text,
                                   std::string_view tenant = {});

/// Throws command_failed if the node is too old for tenants. It would drop one from a command.
void require_tenants(const options& how);

/// Throws command_failed for a node before 0.6.0, which would ignore the expiry of a key.
void require_key_expiry(const options& how);

} // namespace parley::ctl
