#pragma once

#include "actors/core/access/access_rule.hpp"
#include "actors/core/access/field_rules.hpp"

#include <array>
#include <variant>

namespace parley::core::access {

using enum read_log;
using enum user_right;
using scope::act, scope::audit, scope::configure, scope::import, scope::moderate, scope::read,
  scope::rooms, scope::send, scope::users;

/// Who may send each request. No column has a default, and a request without a row does not
/// compile. authorize() applies the first three columns, and `room/room_access.hpp` the fourth.
/// Handlers keep only the rules about one object, such as "only the author edits a message".
// clang-format off
inline constexpr std::array<rule, std::variant_size_v<wire::client_body>> table{{
  // request                     callers           API key               rights, fields      non-members  read log
  row<wire::unknown>            (anyone,           any_key,              unchecked,          closed,      unlogged),
  row<wire::hello>              (anyone,           any_key,              unchecked,          closed,      unlogged),
  row<wire::register_account>   (before_login,     any_key,              check_not_online,   closed,      unlogged),
  row<wire::login>              (before_login,     any_key,              check_not_online,   closed,      unlogged),
  row<wire::logout>             (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::change_password>    (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::import_account>     (services,         needs(users | act),   unchecked,          closed,      logs_user),
  row<wire::send>               (members,           needs(send),          unchecked,          writers | watchers, unlogged),
  row<wire::ack>                (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::read>               (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::list_conversations> (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::read_history>       (with_viewers(members), needs(read),      unchecked,          readers | watchers, logs_messages),
  row<wire::create_room>        (accounts,         needs(rooms),         check_new_room,     everyone,    unlogged),
  row<wire::invite>             (members,          needs(rooms),         has<invite>,        managers,    unlogged),
  row<wire::kick>               (members,           needs(rooms),         unchecked,          managers | watchers, unlogged),
  row<wire::join>               (accounts,         no_key,               unchecked,          invitees | visitors, unlogged),
  row<wire::leave>              (members,          needs(rooms),         unchecked,          managers | invitees, unlogged),
  row<wire::list_members>       (members,           needs(rooms),         unchecked,          managers | watchers, unlogged),
  row<wire::ping>               (anyone,           any_key,              unchecked,          closed,      unlogged),
  row<wire::pong>               (anyone,           any_key,              unchecked,          closed,      unlogged),
  row<wire::revise>             (members,           needs(send),          unchecked,          any_service | watchers, unlogged),
  row<wire::read_versions>      (with_viewers(members), needs(read),      unchecked,          readers | watchers, logs_messages),
  row<wire::hide>               (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::typing>             (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::change_room>        (members,          needs(rooms),         unchecked,          managers,    logs_sharing),
  row<wire::change_members>     (members,           needs(rooms),         unchecked,          managers | watchers, unlogged),
  row<wire::put_file>           (accounts,         needs(send),          unchecked,          closed,      unlogged),
  row<wire::get_file>           (with_viewers(with_tickets(members)), needs(read), unchecked, readers | watchers, logs_messages),
  row<wire::keep_file>          (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::change_contact>     (accounts,         no_key,               check_contact,      everyone,    unlogged),
  row<wire::list_contacts>      (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::set_presence>       (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::ask_presence>       (accounts,         no_key,               check_presence,     closed,      unlogged),
  row<wire::change_conversation> (members,         no_key,               unchecked,          closed,      unlogged),
  row<wire::list_readers>       (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::list_devices>       (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::revoke>             (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::set_profile>        (accounts,         needs(send),          has<change_profile>, closed,     unlogged),
  row<wire::ask_profile>        (with_tickets(accounts), either(send, users), unchecked,     closed,      unlogged),
  row<wire::read_online_times>  (accounts,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::search>             (members,           needs(read),          unchecked,          readers | watchers, logs_messages),
  row<wire::broadcast>          (services,         needs(send | users),  unchecked,          everyone,    unlogged),
  row<wire::read_notices>       (unbound_services, needs(users),         unchecked,          closed,      unlogged),
  row<wire::confirm_notices>    (unbound_services, needs(users),         unchecked,          closed,      unlogged),
  row<wire::prove>              (before_login,     any_key,              check_not_online,   closed,      unlogged),
  row<wire::quiet_login>        (before_login,     any_key,              check_not_online,   closed,      unlogged),
  row<wire::ticket_login>       (before_login,     any_key,              check_not_online,   closed,      unlogged),
  row<wire::act_for>            (backends,         either(act, rooms),   check_not_online,   closed,      logs_user),
  row<wire::list_accounts>      (services,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::list_rooms>         (services,         needs(rooms),         unchecked,          closed,      unlogged),
  row<wire::close_account>      (accounts,         needs(users),         has<close_account>, closed,      unlogged),
  row<wire::get_avatar>         (with_tickets(accounts), needs(send),    unchecked,          closed,      unlogged),
  row<wire::set_privacy>        (accounts,         no_key,               check_privacy,      closed,      unlogged),
  row<wire::ask_privacy>        (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::expel>              (members,           needs(rooms),         unchecked,          managers | watchers, unlogged),
  row<wire::enter>              (accounts,         no_key,               unchecked,          everyone,    unlogged),
  row<wire::change_links>       (members,          needs(rooms),         check_link,         managers,    unlogged),
  row<wire::read_room_log>      (members,           needs(rooms),         unchecked,          managers | watchers, unlogged),
  row<wire::list_invitations>   (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::report>             (accounts,          no_key,               unchecked,          invitees | watchers, unlogged),
  row<wire::list_reports>       (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::grow>               (members,          needs(send),          unchecked,          writers,     unlogged),
  row<wire::read_growing>       (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::resolve>            (accounts,         any_key,              check_resolve,      closed,      unlogged),
  row<wire::get_room>           (with_viewers(members), needs(rooms),     unchecked,          managers | watchers, unlogged),
  row<wire::put_user>           (services,         needs(users),         check_user_fields,  closed,      unlogged),
  row<wire::issue_token>        (services,         needs(users | act),   unchecked,          closed,      logs_user),
  row<wire::ask_people>         (with_viewers(accounts), needs(users),    check_people,       closed,      unlogged),
  row<wire::find_people>        (accounts,         needs(users),         has<search_people>, closed,      unlogged),
  row<wire::find_rooms>         (accounts,         needs(rooms),         has<join_rooms>,    closed,      unlogged),
  row<wire::list_blocks>        (services,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::stop_growing>       (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::import_batch>       (services,         needs(import),        check_import,       everyone,    unlogged),
  row<wire::export_page>        (api_keys,         needs(read),          unchecked,          readers,     logs_messages),
  row<wire::list_chats>         (api_keys,         needs(read),          unchecked,          closed,      unlogged),
  row<wire::pull>               (api_keys,         needs(read),          unchecked,          closed,      logs_feed),
  row<wire::settle>             (api_keys,         needs(read),          unchecked,          readers,     unlogged),
  row<wire::set_keys>           (own_devices,      no_key,               unchecked,          closed,      unlogged),
  row<wire::ask_keys>           (own_devices,      no_key,               unchecked,          closed,      unlogged),
  row<wire::commit_keys>        (member_devices,   no_key,               unchecked,          closed,      unlogged),
  row<wire::read_key_log>       (member_devices,   no_key,               unchecked,          closed,      unlogged),
  row<wire::pin_message>        (members,          needs(rooms),         unchecked,          managers,    unlogged),
  row<wire::set_disappearing>   (members,          needs(rooms),         unchecked,          managers,    unlogged),
  row<wire::list_reactions>     (members,           needs(read),          unchecked,          readers | watchers, logs_messages),
  row<wire::list_threads>       (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::change_thread>      (members,          no_key,               unchecked,          closed,      unlogged),
  row<wire::set_push>           (own_devices,      no_key,               unchecked,          closed,      unlogged),
  row<wire::ask_push>           (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::quiet_hours>        (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::use_vault>          (own_devices,      no_key,               unchecked,          closed,      unlogged),
  row<wire::put_tenant>         (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::get_tenant>         (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::delete_tenant>      (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::list_tenants>       (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::add_outsiders>      (unbound_services, needs(rooms),         unchecked,          managers,    unlogged),
  row<wire::room_type>          (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::delete_room_type>   (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::rights_profile>     (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::delete_profile>     (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::ask_rights>         (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::set_roster>         (services,         needs(rooms),         unchecked,          managers,    unlogged),
  row<wire::put_words>          (services,         needs(moderate),      check_word_list,    closed,      unlogged),
  row<wire::ask_words>          (services,         needs(moderate),      check_word_list,    closed,      unlogged),
  row<wire::find_cases>         (services,         needs(moderate),      unchecked,          closed,      unlogged),
  row<wire::get_case>           (services,         needs(moderate),      unchecked,          moderators,  logs_case),
  row<wire::judge_case>         (services,         needs(moderate),      unchecked,          moderators,  unlogged),
  row<wire::annotate>           (members,          needs(send),          unchecked,          any_service, unlogged),
  row<wire::vote>               (members,           no_key,               unchecked,          watchers,    unlogged),
  row<wire::end_poll>           (members,           needs(send),          unchecked,          any_service | watchers, unlogged),
  row<wire::send_signal>        (members,          needs(send),          unchecked,          any_service, unlogged),
  row<wire::schedule>           (members,          needs(send),          unchecked,          any_service, unlogged),
  row<wire::unschedule>         (members,          needs(send),          unchecked,          any_service, unlogged),
  row<wire::list_scheduled>     (members,          needs(send),          unchecked,          any_service, unlogged),
  row<wire::remind>             (services,         needs(send),          unchecked,          any_service, unlogged),
  row<wire::list_files>         (members,           needs(read),          unchecked,          readers | watchers, logs_messages),
  row<wire::search_all>         (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::unread_threads>     (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::read_all>           (accounts,         no_key,               unchecked,          closed,      unlogged),
  row<wire::query_rooms>        (services,         needs(rooms),         unchecked,          closed,      unlogged),
  row<wire::ask_delivery>       (services,         needs(read | users),  unchecked,          closed,      unlogged),
  row<wire::delete_conversation> (api_keys,        needs(rooms),         unchecked,          moderators,  unlogged),
  row<wire::export_user>        (api_keys,         needs(read | users),  unchecked,          closed,      logs_user),
  row<wire::erase_account>      (services,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::get_erasure>        (services,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::get_usage>          (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::put_quotas>         (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::get_user_deletion>  (services,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::erase_conversation> (api_keys,         needs(rooms),         unchecked,          moderators,  unlogged),
  row<wire::get_conversation_deletion> (api_keys,  needs(rooms),         unchecked,          moderators,  unlogged),
  row<wire::erase_tenant>       (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::get_tenant_deletion> (unbound_services, needs(configure),    unchecked,          closed,      unlogged),
  row<wire::delete_case>        (services,         needs(moderate),      unchecked,          moderators,  unlogged),
  row<wire::schedule_tenant_deletion> (unbound_services, needs(configure), unchecked,        closed,      unlogged),
  row<wire::cancel_tenant_deletion> (unbound_services, needs(configure), unchecked,          closed,      unlogged),
  row<wire::deactivate_user>    (services,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::reactivate_user>    (services,         needs(users),         unchecked,          closed,      unlogged),
  row<wire::list_audit_records> (services,         needs(audit),         check_audit_tenant, closed,      unlogged),
  row<wire::watch>              (with_viewers(member_devices), no_key,    unchecked,          visitors | watchers, unlogged),
  row<wire::unwatch>            (with_viewers(member_devices), no_key,    unchecked,          closed,      unlogged),
  row<wire::browse_rooms>       (accounts,          needs(rooms),         has<join_rooms>,    closed,      unlogged),
  row<wire::issue_viewer_token> (api_keys,          needs(read),          unchecked,          closed,      unlogged),
  row<wire::clear_live>         (members,           needs(rooms),         unchecked,          managers,    unlogged),
  row<wire::put_settings>       (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::ask_settings>       (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::put_app_words>      (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
  row<wire::ask_app_words>      (unbound_services, needs(configure),     unchecked,          closed,      unlogged),
}};
// clang-format on

consteval bool is_in_wire_order() {
  for (size_t i = 0; i < table.size(); ++i)
    if (table[i].index != i)
      return false;
  return true;
}

static_assert(is_in_wire_order(), "the rows must be in the order of wire::client_body");

inline const rule& rule_for(const wire::client_body& x) {
  return table[x.index()];
}

} // namespace parley::core::access
