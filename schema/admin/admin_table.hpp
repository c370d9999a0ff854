#pragma once

#include "schema/admin.hpp"

#include <array>
#include <cstdint>
#include <variant>

// Who may send each request and command of the admin port. No column has a default, and one without
// a row does not compile. The cluster's own nodes may send all of them.

namespace parley::admin::rights {

/// A bit for each key_kind.
using key_set = uint8_t;

constexpr key_set set_of(key_kind x) noexcept {
  return static_cast<key_set>(1 << static_cast<uint8_t>(x));
}

inline constexpr key_set nodes = set_of(key_kind::node);
inline constexpr key_set admins = nodes | set_of(key_kind::full);
inline constexpr key_set viewers = admins | set_of(key_kind::viewer);
inline constexpr key_set moderators = admins | set_of(key_kind::moderator);
inline constexpr key_set all_roles = viewers | moderators;
inline constexpr key_set webhook_keys = admins | set_of(key_kind::api);

/// How a successful change gets into the audit trail. The audit log has its line in any case.
enum class stored : uint8_t {
  never,       ///< It changes no access, key or setting, and exports or deletes nothing.
  with_change, ///< By the room, inbox or keeper, in the append of the change.
  afterwards,  ///< It changes no rows. It succeeds also if its record cannot be stored.
};

/// A request is an order if word_of() has a word for it, and else a read. So a new verb without a
/// word is refused wherever only nodes may read.
struct rule {
  size_t index;
  key_set reads;
  key_set orders;
  stored audit;
};

template <class T>
consteval rule request(key_set reads, key_set orders, stored audit) {
  return {request_body::index_of<T>, reads, orders, audit};
}

template <class T>
consteval rule command(key_set reads, key_set orders, stored audit) {
  return {command_body::index_of<T>, reads, orders, audit};
}

using enum stored;

// clang-format off
inline constexpr std::array<rule, std::variant_size_v<request_body>> requests{{
  //                              reads         orders        audit trail
  request<unknown>               (viewers,      nodes,        never),
  request<hello>                 (viewers,      nodes,        never),
  request<ask_status>            (viewers,      nodes,        never),
  request<start_drain>           (nodes,        admins,       afterwards),
  request<ask_cluster>           (viewers,      nodes,        never),
  request<change_cluster>        (nodes,        admins,       afterwards),
  request<give_command>          (nodes,        nodes,        never), // See `commands`.
  request<list_workers>          (viewers,      nodes,        never),
  request<ask_figures>           (viewers,      nodes,        never),
  request<follow>                (nodes,        admins,       afterwards),
  request<stop_following>        (nodes,        admins,       afterwards),
  request<ask_way>               (viewers,      nodes,        never),
  request<renew>                 (nodes,        admins,       afterwards),
  request<make_backup>           (viewers,      admins,       afterwards),
  request<compact>               (nodes,        admins,       never),
  request<change_log>            (viewers,      admins,       afterwards),
  request<ask_erasure>           (all_roles,    admins,       never),
  request<at_nodes>              (all_roles,    nodes,        never), // Each node checks its content.
  request<ask_steps>             (viewers,      nodes,        never),
  request<list_entries>          (viewers,      nodes,        never),
  request<ask_log>               (admins,       nodes,        never),
  request<ask_operators>         (viewers,      nodes,        never),
  request<ask_backups>           (viewers,      nodes,        never),
  request<open_dashboard>        (all_roles,    nodes,        never), // With the same key's rights.
  request<preview_change>        (viewers,      nodes,        never),
  request<cluster_backup>        (viewers,      admins,       afterwards),
  request<backup_step>           (nodes,        nodes,        never),
  request<ask_secrets>           (viewers,      nodes,        never),
  request<ask_audit>             (admins,       nodes,        never),
}};

inline constexpr std::array<rule, std::variant_size_v<command_body>> commands{{
  //                              reads         orders        audit trail
  command<inspect_state>         (viewers,      nodes,        never),
  command<inspect_message>       (viewers,      nodes,        never),
  command<passivate>             (nodes,        admins,       never),
  command<lock_account>          (nodes,        admins,       with_change),
  command<reset_password>        (nodes,        admins,       with_change),
  command<disconnect_devices>    (nodes,        admins,       afterwards),
  command<dissolve>              (nodes,        admins,       with_change),
  command<add_key>               (nodes,        admins,       with_change),
  command<remove_key>            (nodes,        admins,       with_change),
  command<close_for_good>        (nodes,        admins,       with_change),
  command<erase_messages>        (nodes,        admins,       with_change),
  command<erase_user>            (nodes,        admins,       with_change),
  command<erase_file>            (nodes,        admins,       with_change),
  command<count_erasures>        (admins,       nodes,        never),
  command<list_cases>            (nodes,        moderators,   never),
  command<show_case>             (nodes,        moderators,   never),
  command<decide_case>           (nodes,        moderators,   with_change),
  command<keep_case>             (nodes,        admins,       with_change),
  command<suspend_account>       (nodes,        admins,       with_change),
  command<read_case_file>        (nodes,        moderators,   never),
  command<change_webhook>        (nodes,        webhook_keys, with_change),
  command<copy_webhooks>         (admins,       nodes,        never),
  command<show_webhooks>         (webhook_keys, nodes,        never), // A URL may be a secret.
  command<ask_dispatcher>        (webhook_keys, webhook_keys, never), // A listener gets texts.
  command<dead_letters>          (webhook_keys, webhook_keys, never),
  command<check_key>             (admins,       nodes,        never),
  command<erase_unlisted>        (nodes,        nodes,        never),
  command<change_push>           (nodes,        admins,       with_change),
  command<show_push>             (admins,       nodes,        never),
  command<test_push>             (nodes,        admins,       never),
  command<change_operations>     (nodes,        admins,       with_change),
  command<resolve_name>          (viewers,      nodes,        never),
  command<show_setup>            (admins,       nodes,        never),
  command<explain_delivery>      (admins,       nodes,        never),
  command<change_service_token>  (nodes,        admins,       with_change),
  command<revoke_access>         (nodes,        nodes,        never),
  command<show_usage>            (viewers,      nodes,        never),
  command<suspend_tenant>        (nodes,        nodes,        never),
  command<repeat_erasure>        (nodes,        nodes,        never),
  command<repeat_tenant_erasure> (nodes,        nodes,        never),
  command<repeat_wipe>           (nodes,        nodes,        never),
  command<store_audit_record>    (nodes,        nodes,        never),
}};
// clang-format on

template <size_t Size>
consteval bool is_in_order(const std::array<rule, Size>& table) {
  for (size_t i = 0; i < Size; ++i)
    if (table[i].index != i)
      return false;
  return true;
}

static_assert(is_in_order(requests), "each member of request_body needs its row, in that order");
static_assert(is_in_order(commands), "each member of command_body needs its row, in that order");

inline const rule& rule_for(const request_body& x) {
  auto given = std::get_if<give_command>(&x);
  return given != nullptr ? commands[given->what.index()] : requests[x.index()];
}

} // namespace parley::admin::rights
