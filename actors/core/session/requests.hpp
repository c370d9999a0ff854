#pragma once

#include "schema/record.hpp"
#include "schema/wire.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace parley::core {

/// Whose core decides it, and answers.
enum class by : uint8_t {
  session,     ///< The one that it came over.
  inbox,       ///< That of the user who asks.
  named_inbox, ///< That of the user whom it names; if it names nobody, of who asks.
  room,        ///< That of the conversation whose id it has.
  contents,    ///< What stands in it says whose (request_route.cpp).
};

/// What most requests do without.
struct request_extras {
  uint16_t format = record::format_released; ///< Of rows, that nodes must have agreed on.
  std::string_view feature{}; ///< By which a client knows that the node takes it; empty: all do.
  bool paged = false;         ///< Answered with a page, and takes a page's worth of credit.
  bool moves_piece = false;   ///< Of a file. These have a share of the node's credit, and no more.
};

struct request_row : request_extras {
  size_t index; ///< Of wire::client_body.
  std::string_view name;
  by decided;
};

template <class T>
inline constexpr size_t index_of = wire::client_body::index_of<T>;

template <class T>
consteval request_row row_for(std::string_view name, by decided, request_extras more = {}) {
  return {more, index_of<T>, name, decided};
}

/// Requests, and what may stand in them, that early nodes did not know.
struct feature_row {
  std::string_view name;
  uint16_t format = record::format_released; ///< Of rows, that nodes must have agreed on.
};

/// What a welcome names, in this order.
inline constexpr auto features = std::to_array<feature_row>({
  {wire::feature_revisions},
  {wire::feature_files},
  {wire::feature_contacts},
  {wire::feature_presence},
  {wire::feature_list},
  {wire::feature_devices},
  {wire::feature_search},
  {wire::feature_history},
  {wire::feature_live_rooms},
  {wire::feature_retention},
  {wire::feature_broadcasts},
  {wire::feature_notices},
  {wire::feature_safety, record::format_with_safety},
  {wire::feature_growing, record::format_with_quiet_logins},
  {wire::feature_apps, record::format_with_apps},
  {wire::feature_sealed, record::format_with_sealing},
  {wire::feature_sealing, record::format_with_sealing},
  {wire::feature_rich, record::format_with_rich_messages},
  {wire::feature_push, record::format_with_push},
  {wire::feature_mention_spans, record::format_with_mention_spans},
  {wire::feature_readers, record::format_with_readers},
  {wire::feature_policy, record::format_with_policy},
  {wire::feature_changes, record::format_with_changes},
  {wire::feature_additions, record::format_with_additions},
  {wire::feature_exact_list, record::format_with_list_index},
  {wire::feature_lifecycle, record::format_with_lifecycle},
  {wire::feature_compact, record::format_with_list_index},
  {wire::feature_erasure, record::format_with_jobs},
  {wire::feature_audit, record::format_with_audit},
  {wire::feature_channels, record::format_with_channels},
  {wire::feature_settings, record::format_with_app_settings},
  {wire::feature_safe_defaults, record::format_with_safe_defaults},
});

/// What requests of the feature `safety` have in common.
consteval request_extras of_safety(bool paged = false) {
  return {.format = record::format_with_safety, .feature = wire::feature_safety, .paged = paged};
}

/// What requests of the feature `apps` have in common.
consteval request_extras of_apps() {
  return {.format = record::format_with_apps, .feature = wire::feature_apps};
}

consteval request_extras page_of_apps() {
  auto result = of_apps();
  result.paged = true;
  return result;
}

/// What requests of the feature `sealed` have in common.
consteval request_extras of_sealed(bool paged = false) {
  return {.format = record::format_with_sealing, .feature = wire::feature_sealed, .paged = paged};
}

/// Returns the extras that requests of the feature `rich` share.
consteval request_extras of_rich(bool paged = false) {
  return {
    .format = record::format_with_rich_messages, .feature = wire::feature_rich, .paged = paged};
}

/// Returns the extras that requests of the feature `push` share.
consteval request_extras of_push() {
  return {.format = record::format_with_push, .feature = wire::feature_push};
}

/// Returns the extras that requests of the feature `policy` share.
consteval request_extras of_policy(bool paged = false) {
  return {.format = record::format_with_policy, .feature = wire::feature_policy, .paged = paged};
}

/// Returns the extras that requests of the feature `additions` share.
consteval request_extras of_additions(bool paged = false) {
  return {
    .format = record::format_with_additions, .feature = wire::feature_additions, .paged = paged};
}

/// Returns the extras that requests of the feature `erasure` share.
consteval request_extras of_erasure() {
  return {.format = record::format_with_jobs, .feature = wire::feature_erasure};
}

/// Returns the extras that requests of the feature `audit` share.
consteval request_extras of_audit(bool paged = false) {
  return {.format = record::format_with_audit, .feature = wire::feature_audit, .paged = paged};
}

/// Returns the extras that requests of the feature `channels` share.
consteval request_extras of_channels(bool paged = false) {
  return {
    .format = record::format_with_channels, .feature = wire::feature_channels, .paged = paged};
}

/// Returns the extras that requests of the feature `settings` share.
consteval request_extras of_settings(bool paged = false) {
  return {
    .format = record::format_with_app_settings, .feature = wire::feature_settings, .paged = paged};
}

/// Returns the extras that requests of the feature `lifecycle` share.
consteval request_extras of_lifecycle(bool paged = false) {
  return {
    .format = record::format_with_lifecycle, .feature = wire::feature_lifecycle, .paged = paged};
}

/// How each request is routed, and which nodes know it. `access/access_table.hpp` says who may send
/// it.
inline constexpr std::array<request_row, std::variant_size_v<wire::client_body>> request_table{{
  row_for<wire::unknown>("none", by::session),
  row_for<wire::hello>("hello", by::session),
  row_for<wire::register_account>("register", by::named_inbox),
  row_for<wire::login>("login", by::named_inbox),
  row_for<wire::logout>("logout", by::inbox),
  row_for<wire::change_password>("changePassword", by::inbox),
  row_for<wire::import_account>("importAccount", by::named_inbox),
  row_for<wire::send>("send", by::contents),
  row_for<wire::ack>("ack", by::inbox),
  row_for<wire::read>("read", by::inbox),
  row_for<wire::list_conversations>("conversations", by::inbox, {.paged = true}),
  row_for<wire::read_history>("history", by::room, {.paged = true}),
  row_for<wire::create_room>("createRoom", by::contents),
  row_for<wire::invite>("invite", by::room),
  row_for<wire::kick>("kick", by::room),
  row_for<wire::join>("join", by::room),
  row_for<wire::leave>("leave", by::room),
  row_for<wire::list_members>("members", by::room, {.paged = true}),
  row_for<wire::ping>("ping", by::session),
  row_for<wire::pong>("pong", by::session),
  row_for<wire::revise>("revise", by::room, {.feature = wire::feature_revisions}),
  row_for<wire::read_versions>("versions", by::room, {.paged = true}),
  row_for<wire::hide>("hide", by::room),
  row_for<wire::typing>("typing", by::room),
  row_for<wire::change_room>("changeRoom", by::room, {.feature = wire::feature_revisions}),
  row_for<wire::change_members>("changeMembers", by::room, {.feature = wire::feature_revisions}),
  row_for<wire::put_file>("putFile", by::inbox,
                          {.feature = wire::feature_files, .moves_piece = true}),
  row_for<wire::get_file>("getFile", by::room,
                          {.feature = wire::feature_files, .paged = true, .moves_piece = true}),
  row_for<wire::keep_file>("keepFile", by::room, {.feature = wire::feature_files}),
  row_for<wire::change_contact>("changeContact", by::contents, {.feature = wire::feature_contacts}),
  row_for<wire::list_contacts>("contacts", by::inbox, {.paged = true}),
  row_for<wire::set_presence>("setPresence", by::inbox, {.feature = wire::feature_presence}),
  row_for<wire::ask_presence>("askPresence", by::inbox,
                              {.feature = wire::feature_presence, .paged = true}),
  row_for<wire::change_conversation>("changeConversation", by::inbox,
                                     {.feature = wire::feature_list}),
  row_for<wire::list_readers>("readers", by::room, {.paged = true}),
  row_for<wire::list_devices>("devices", by::inbox,
                              {.feature = wire::feature_devices, .paged = true}),
  row_for<wire::revoke>("revoke", by::inbox, {.feature = wire::feature_devices}),
  row_for<wire::set_profile>("setProfile", by::inbox, {.feature = wire::feature_devices}),
  row_for<wire::ask_profile>("profile", by::named_inbox, {.feature = wire::feature_devices}),
  row_for<wire::read_online_times>("onlineTimes", by::named_inbox,
                                   {.feature = wire::feature_devices, .paged = true}),
  row_for<wire::search>("search", by::room, {.feature = wire::feature_search, .paged = true}),
  row_for<wire::broadcast>("broadcast", by::contents, {.feature = wire::feature_broadcasts}),
  row_for<wire::read_notices>("notices", by::contents,
                              {.feature = wire::feature_notices, .paged = true}),
  row_for<wire::confirm_notices>("confirmNotices", by::contents,
                                 {.feature = wire::feature_notices}),
  row_for<wire::prove>("prove", by::named_inbox, {.format = record::format_with_proofs}),
  row_for<wire::quiet_login>("quietLogin", by::named_inbox,
                             {.format = record::format_with_quiet_logins}),
  row_for<wire::ticket_login>("ticketLogin", by::named_inbox,
                              {.format = record::format_with_quiet_logins}),
  row_for<wire::act_for>("actFor", by::named_inbox, {.format = record::format_with_quiet_logins}),
  row_for<wire::list_accounts>("accounts", by::contents,
                               {.format = record::format_with_quiet_logins, .paged = true}),
  row_for<wire::list_rooms>("rooms", by::contents,
                            {.format = record::format_with_quiet_logins, .paged = true}),
  row_for<wire::close_account>("closeAccount", by::named_inbox,
                               {.format = record::format_with_quiet_logins}),
  row_for<wire::get_avatar>(
    "getAvatar", by::named_inbox,
    {.format = record::format_with_avatars, .paged = true, .moves_piece = true}),
  row_for<wire::set_privacy>("setPrivacy", by::inbox, of_safety()),
  row_for<wire::ask_privacy>("privacy", by::inbox, of_safety()),
  row_for<wire::expel>("expel", by::room, of_safety()),
  row_for<wire::enter>("enter", by::room, of_safety()),
  row_for<wire::change_links>("links", by::room, of_safety(true)),
  row_for<wire::read_room_log>("roomLog", by::room, of_safety(true)),
  row_for<wire::list_invitations>("invitations", by::inbox, of_safety(true)),
  row_for<wire::report>("report", by::contents, of_safety()),
  row_for<wire::list_reports>("reports", by::inbox, of_safety(true)),
  row_for<wire::grow>("grow", by::contents,
                      {.format = record::format_with_quiet_logins, // Its result has a name.
                       .feature = wire::feature_growing}),
  row_for<wire::read_growing>(
    "growing", by::room,
    {.format = record::format_with_quiet_logins, .feature = wire::feature_growing, .paged = true}),
  row_for<wire::resolve>("resolve", by::session, of_apps()),
  row_for<wire::get_room>("getRoom", by::room, of_apps()),
  row_for<wire::put_user>("putUser", by::named_inbox, of_apps()),
  row_for<wire::issue_token>("issueToken", by::named_inbox, of_apps()),
  row_for<wire::ask_people>("people", by::inbox, page_of_apps()),
  row_for<wire::find_people>("findPeople", by::inbox, page_of_apps()),
  row_for<wire::find_rooms>("findRooms", by::inbox, page_of_apps()),
  row_for<wire::list_blocks>("blocks", by::named_inbox, page_of_apps()),
  row_for<wire::stop_growing>("stopGrowing", by::room, of_apps()),
  row_for<wire::import_batch>("importBatch", by::contents, of_apps()),
  row_for<wire::export_page>("exportPage", by::room, page_of_apps()),
  row_for<wire::list_chats>("chats", by::contents, page_of_apps()),
  row_for<wire::pull>("pull", by::contents, page_of_apps()),
  row_for<wire::settle>("settle", by::contents, of_apps()),
  row_for<wire::set_keys>("setKeys", by::inbox, of_sealed()),
  row_for<wire::ask_keys>("keys", by::inbox, of_sealed(true)),
  row_for<wire::commit_keys>("commit", by::contents, of_sealed()),
  row_for<wire::read_key_log>("keyLog", by::room, of_sealed(true)),
  row_for<wire::pin_message>("pin", by::room, of_rich()),
  row_for<wire::set_disappearing>("setDisappearing", by::contents, of_rich()),
  row_for<wire::list_reactions>("reactions", by::room, of_rich(true)),
  row_for<wire::list_threads>("threads", by::room, of_rich(true)),
  row_for<wire::change_thread>("changeThread", by::room, of_rich()),
  row_for<wire::set_push>("setPush", by::inbox, of_push()),
  row_for<wire::ask_push>("push", by::inbox, of_push()),
  row_for<wire::quiet_hours>("setQuietHours", by::inbox, of_push()),
  row_for<wire::use_vault>(
    "vault", by::inbox,
    {.format = record::format_with_readers, .feature = wire::feature_readers, .paged = true}),
  row_for<wire::put_tenant>("putTenant", by::contents, of_policy()),
  row_for<wire::get_tenant>("getTenant", by::contents, of_policy()),
  row_for<wire::delete_tenant>("deleteTenant", by::contents, of_policy()),
  row_for<wire::list_tenants>("tenants", by::contents, of_policy(true)),
  row_for<wire::add_outsiders>("addOutsiders", by::room, of_policy()),
  row_for<wire::room_type>("putRoomType", by::contents, of_policy()),
  row_for<wire::delete_room_type>("deleteRoomType", by::contents, of_policy()),
  row_for<wire::rights_profile>("putProfile", by::contents, of_policy()),
  row_for<wire::delete_profile>("deleteProfile", by::contents, of_policy()),
  row_for<wire::ask_rights>("rights", by::contents, of_policy(true)),
  row_for<wire::set_roster>("setRoster", by::room, of_policy()),
  row_for<wire::put_words>("putWords", by::contents, of_policy()),
  row_for<wire::ask_words>("words", by::contents, of_policy(true)),
  row_for<wire::find_cases>("cases", by::inbox, of_policy(true)),
  row_for<wire::get_case>("getCase", by::room, of_policy(true)),
  row_for<wire::judge_case>("decideCase", by::room, of_policy()),
  row_for<wire::annotate>("annotate", by::room, of_additions()),
  row_for<wire::vote>("vote", by::room, of_additions()),
  row_for<wire::end_poll>("endPoll", by::room, of_additions()),
  row_for<wire::send_signal>("signal", by::room, of_additions()),
  row_for<wire::schedule>("schedule", by::contents, of_additions()),
  row_for<wire::unschedule>("unschedule", by::room, of_additions()),
  row_for<wire::list_scheduled>("listScheduled", by::contents, of_additions(true)),
  row_for<wire::remind>("remind", by::room, of_additions()),
  row_for<wire::list_files>("files", by::room, of_additions(true)),
  row_for<wire::search_all>("searchAll", by::inbox, of_additions(true)),
  row_for<wire::unread_threads>("unreadThreads", by::inbox, of_additions(true)),
  row_for<wire::read_all>("readAll", by::inbox, of_additions()),
  row_for<wire::query_rooms>("queryRooms", by::named_inbox, of_additions(true)),
  row_for<wire::ask_delivery>("delivery", by::named_inbox, of_additions(true)),
  row_for<wire::delete_conversation>("deleteConversation", by::room, of_lifecycle()),
  row_for<wire::export_user>("exportUser", by::named_inbox, of_lifecycle(true)),
  row_for<wire::erase_account>("eraseUser", by::named_inbox, of_lifecycle()),
  row_for<wire::get_erasure>("getErasure", by::named_inbox, of_lifecycle()),
  row_for<wire::get_usage>("usage", by::contents, of_lifecycle(true)),
  row_for<wire::put_quotas>("putQuotas", by::contents, of_lifecycle()),
  row_for<wire::get_user_deletion>("getUserDeletion", by::named_inbox, of_erasure()),
  row_for<wire::erase_conversation>("eraseConversation", by::room, of_erasure()),
  row_for<wire::get_conversation_deletion>("getConversationDeletion", by::room, of_erasure()),
  row_for<wire::erase_tenant>("eraseTenant", by::contents, of_erasure()),
  row_for<wire::get_tenant_deletion>("getTenantDeletion", by::contents, of_erasure()),
  row_for<wire::delete_case>("deleteCase", by::room, of_erasure()),
  row_for<wire::schedule_tenant_deletion>("scheduleTenantDeletion", by::contents, of_audit()),
  row_for<wire::cancel_tenant_deletion>("cancelTenantDeletion", by::contents, of_audit()),
  row_for<wire::deactivate_user>("deactivateUser", by::named_inbox, of_audit()),
  row_for<wire::reactivate_user>("reactivateUser", by::named_inbox, of_audit()),
  row_for<wire::list_audit_records>("auditRecords", by::contents, of_audit(true)),
  row_for<wire::watch>("watch", by::room, of_channels()),
  row_for<wire::unwatch>("unwatch", by::session, of_channels()),
  row_for<wire::browse_rooms>("browseRooms", by::inbox, of_channels(true)),
  row_for<wire::issue_viewer_token>("issueViewerToken", by::inbox, of_channels()),
  row_for<wire::clear_live>("clearLive", by::room, of_channels()),
  row_for<wire::put_settings>("putSettings", by::contents, of_settings()),
  row_for<wire::ask_settings>("settings", by::contents, of_settings()),
  row_for<wire::put_app_words>("putAppWords", by::contents, of_settings()),
  row_for<wire::ask_app_words>("appWords", by::contents, of_settings(true)),
}};

constexpr bool in_order(const decltype(request_table)& table) {
  for (size_t i = 0; i < table.size(); ++i)
    if (table[i].index != i)
      return false;
  return true;
}

static_assert(in_order(request_table), "every request has its row, in the order of client_body");

constexpr bool named_in_welcome(const decltype(request_table)& table) {
  return std::all_of(table.begin(), table.end(), [](const request_row& x) {
    auto named = std::ranges::find(features, x.feature, &feature_row::name);
    return x.feature.empty() || (named != features.end() && named->format == x.format);
  });
}

static_assert(named_in_welcome(request_table), "clients learn of every feature when it works");

inline const request_row& row_of(const wire::client_body& x) {
  return request_table[x.index()];
}

} // namespace parley::core
