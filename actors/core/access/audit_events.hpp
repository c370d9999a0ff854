#pragma once

#include "actors/core/mail/origin.hpp"

#include <array>
#include <string>
#include <string_view>
#include <variant>

// What the audit log and the audit trail say of a client's request. The session writes the line,
// and the room, inbox or keeper that makes the change stores the record with it.

namespace parley::core {

/// By the index of the request. Most have no action. DO NOT CHANGE the names.
inline constexpr auto audit_actions = [] {
  std::array<std::string_view, std::variant_size_v<wire::client_body>> result{};
  using body = wire::client_body;
  result[body::index_of<wire::register_account>] = "register";
  result[body::index_of<wire::login>] = "login";
  result[body::index_of<wire::quiet_login>] = "login";
  result[body::index_of<wire::logout>] = "logout";
  result[body::index_of<wire::change_password>] = "change-password";
  result[body::index_of<wire::revoke>] = "revoke-devices";
  result[body::index_of<wire::set_keys>] = "set-keys";
  result[body::index_of<wire::act_for>] = "act";
  result[body::index_of<wire::import_account>] = "import-account";
  result[body::index_of<wire::put_user>] = "put-user";
  result[body::index_of<wire::deactivate_user>] = "deactivate-user";
  result[body::index_of<wire::reactivate_user>] = "reactivate-user";
  result[body::index_of<wire::close_account>] = "close-account";
  result[body::index_of<wire::export_user>] = "export-user";
  result[body::index_of<wire::erase_account>] = "erase-user";
  result[body::index_of<wire::revise>] = "delete-message";
  result[body::index_of<wire::change_room>] = "dissolve-room"; // Or set-retention.
  result[body::index_of<wire::export_page>] = "export-conversation";
  result[body::index_of<wire::delete_conversation>] = "delete-conversation";
  result[body::index_of<wire::erase_conversation>] = "erase-conversation";
  result[body::index_of<wire::put_tenant>] = "put-tenant";
  result[body::index_of<wire::put_quotas>] = "put-quotas";
  result[body::index_of<wire::schedule_tenant_deletion>] = "schedule-tenant-deletion";
  result[body::index_of<wire::cancel_tenant_deletion>] = "cancel-tenant-deletion";
  result[body::index_of<wire::delete_tenant>] = "delete-tenant";
  result[body::index_of<wire::erase_tenant>] = "erase-tenant";
  result[body::index_of<wire::room_type>] = "put-room-type";
  result[body::index_of<wire::delete_room_type>] = "delete-room-type";
  result[body::index_of<wire::rights_profile>] = "put-profile";
  result[body::index_of<wire::delete_profile>] = "delete-profile";
  result[body::index_of<wire::put_words>] = "put-words";
  result[body::index_of<wire::put_app_words>] = "put-words";
  result[body::index_of<wire::put_settings>] = "put-settings";
  result[body::index_of<wire::judge_case>] = "decide-case";
  result[body::index_of<wire::delete_case>] = "delete-case";
  return result;
}();

/// Returns nothing for a request that is not audited, such as a later page of an export, or what
/// a user does in a room.
std::string_view audit_action(const origin& who, const wire::client_body& x);

/// Returns the record of a checked request, without its time.
record::audit audit_record_of(const origin& who, const wire::client_body& x);

/// Returns the record of a change that the request causes besides its own.
record::audit audit_record_of(const origin& who, const wire::client_body& x, std::string action,
                              std::string detail);

/// Returns the record of what a node does by itself.
record::audit audit_record_of_node(std::string action, std::string tenant, std::string target,
                                   std::string detail);

/// Returns SERVICE/KEY, or the service alone for a token. `who` must be trusted.
std::string backend_name(const origin& who);

} // namespace parley::core
