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

/// Whose request is looked at. Sessions hold back who is not logged in, or is; the rest
/// is for who decides: rooms ask permissions.hpp besides, and an inbox is its user's.
enum class right : uint8_t {
  anyone,   ///< Before a login.
  stranger, ///< Before a login, and not after it.
  user,     ///< Who is logged in.
  member,   ///< Who is, or for the past was, in the conversation that it names.
  service,  ///< A service account.
};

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
  std::string_view audited{}; ///< What the audit log calls it; empty if that has none.
  parley::scopes scopes = scope::none; ///< That an API key needs; none: no key will do.
  bool own_device = false;             ///< Neither a service may ask, nor one that acts for a user.
  bool unbound = false; ///< It concerns all tenants, so no key that is bound to one may ask.
};

struct request_row : request_extras {
  size_t index; ///< Of wire::client_body.
  std::string_view name;
  right whose;
  by decided;
};

template <class T>
inline constexpr size_t index_of = wire::client_body::index_of<T>;

template <class T>
consteval request_row row_for(std::string_view name, right whose, by decided,
                              request_extras more = {}) {
  return {more, index_of<T>, name, whose, decided};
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
});

/// What requests of the feature `safety` have in common.
consteval request_extras of_safety(parley::scopes needed = scope::none, bool paged = false) {
  return {.format = record::format_with_safety,
          .feature = wire::feature_safety,
          .paged = paged,
          .scopes = needed};
}

/// What requests of the feature `apps` have in common.
consteval request_extras of_apps(parley::scopes needed, std::string_view audited = {}) {
  return {.format = record::format_with_apps,
          .feature = wire::feature_apps,
          .audited = audited,
          .scopes = needed};
}

consteval request_extras page_of_apps(parley::scopes needed) {
  auto result = of_apps(needed);
  result.paged = true;
  return result;
}

/// What requests of the feature `sealed` have in common.
consteval request_extras of_sealed(bool paged = false, std::string_view audited = {}) {
  return {.format = record::format_with_sealing,
          .feature = wire::feature_sealed,
          .paged = paged,
          .audited = audited,
          .own_device = true};
}

/// Returns the extras that requests of the feature `rich` share.
consteval request_extras of_rich(parley::scopes needed, bool paged = false) {
  return {.format = record::format_with_rich_messages,
          .feature = wire::feature_rich,
          .paged = paged,
          .scopes = needed};
}

/// Returns the extras that requests of the feature `push` share.
consteval request_extras of_push(bool own_device = false) {
  return {
    .format = record::format_with_push, .feature = wire::feature_push, .own_device = own_device};
}

/// Returns the extras that requests of the feature `policy` share.
consteval request_extras of_policy(parley::scopes needed, bool paged = false,
                                   std::string_view audited = {}) {
  return {.format = record::format_with_policy,
          .feature = wire::feature_policy,
          .paged = paged,
          .audited = audited,
          .scopes = needed};
}

/// Returns the extras that requests of the feature `additions` share.
consteval request_extras of_additions(parley::scopes needed = scope::none, bool paged = false) {
  return {.format = record::format_with_additions,
          .feature = wire::feature_additions,
          .paged = paged,
          .scopes = needed};
}

consteval request_extras of_all_tenants(request_extras x) {
  x.unbound = true;
  return x;
}

/// THE table of requests: the reference shows it, and a test walks it as everybody.
inline constexpr std::array<request_row, std::variant_size_v<wire::client_body>> request_table{{
  row_for<wire::unknown>("none", right::anyone, by::session),
  row_for<wire::hello>("hello", right::anyone, by::session),
  row_for<wire::register_account>("register", right::stranger, by::named_inbox,
                                  {.audited = "register"}),
  row_for<wire::login>("login", right::stranger, by::named_inbox, {.audited = "login"}),
  row_for<wire::logout>("logout", right::user, by::inbox, {.audited = "logout"}),
  row_for<wire::change_password>("changePassword", right::user, by::inbox,
                                 {.audited = "change-password"}),
  row_for<wire::import_account>("importAccount", right::service, by::named_inbox,
                                {.audited = "import-account", .scopes = scope::users | scope::act}),
  row_for<wire::send>("send", right::member, by::contents, {.scopes = scope::send}),
  row_for<wire::ack>("ack", right::user, by::inbox),
  row_for<wire::read>("read", right::member, by::inbox),
  row_for<wire::list_conversations>("conversations", right::user, by::inbox, {.paged = true}),
  row_for<wire::read_history>("history", right::member, by::room,
                              {.paged = true, .scopes = scope::read}),
  row_for<wire::create_room>("createRoom", right::user, by::contents, {.scopes = scope::rooms}),
  row_for<wire::invite>("invite", right::member, by::room, {.scopes = scope::rooms}),
  row_for<wire::kick>("kick", right::member, by::room, {.scopes = scope::rooms}),
  row_for<wire::join>("join", right::user, by::room),
  row_for<wire::leave>("leave", right::member, by::room, {.scopes = scope::rooms}),
  row_for<wire::list_members>("members", right::member, by::room,
                              {.paged = true, .scopes = scope::rooms}),
  row_for<wire::ping>("ping", right::anyone, by::session),
  row_for<wire::pong>("pong", right::anyone, by::session),
  row_for<wire::revise>("revise", right::member, by::room,
                        {.feature = wire::feature_revisions, .scopes = scope::send}),
  row_for<wire::read_versions>("versions", right::member, by::room,
                               {.paged = true, .scopes = scope::read}),
  row_for<wire::hide>("hide", right::member, by::room),
  row_for<wire::typing>("typing", right::member, by::room),
  row_for<wire::change_room>("changeRoom", right::member, by::room,
                             {.feature = wire::feature_revisions, .scopes = scope::rooms}),
  row_for<wire::change_members>("changeMembers", right::member, by::room,
                                {.feature = wire::feature_revisions, .scopes = scope::rooms}),
  row_for<wire::put_file>(
    "putFile", right::user, by::inbox,
    {.feature = wire::feature_files, .moves_piece = true, .scopes = scope::send}),
  row_for<wire::get_file>(
    "getFile", right::member, by::room,
    {.feature = wire::feature_files, .paged = true, .moves_piece = true, .scopes = scope::read}),
  row_for<wire::keep_file>("keepFile", right::member, by::room, {.feature = wire::feature_files}),
  row_for<wire::change_contact>("changeContact", right::user, by::contents,
                                {.feature = wire::feature_contacts}),
  row_for<wire::list_contacts>("contacts", right::user, by::inbox, {.paged = true}),
  row_for<wire::set_presence>("setPresence", right::user, by::inbox,
                              {.feature = wire::feature_presence}),
  row_for<wire::ask_presence>("askPresence", right::user, by::inbox,
                              {.feature = wire::feature_presence, .paged = true}),
  row_for<wire::change_conversation>("changeConversation", right::member, by::inbox,
                                     {.feature = wire::feature_list}),
  row_for<wire::list_readers>("readers", right::member, by::room, {.paged = true}),
  row_for<wire::list_devices>("devices", right::user, by::inbox,
                              {.feature = wire::feature_devices, .paged = true}),
  row_for<wire::revoke>("revoke", right::user, by::inbox,
                        {.feature = wire::feature_devices, .audited = "revoke-devices"}),
  row_for<wire::set_profile>("setProfile", right::user, by::inbox,
                             {.feature = wire::feature_devices, .scopes = scope::send}),
  row_for<wire::ask_profile>("profile", right::user, by::named_inbox,
                             {.feature = wire::feature_devices, .scopes = scope::send}),
  row_for<wire::read_online_times>(
    "onlineTimes", right::user, by::named_inbox,
    {.feature = wire::feature_devices, .paged = true, .scopes = scope::users}),
  row_for<wire::search>("search", right::member, by::room,
                        {.feature = wire::feature_search, .paged = true, .scopes = scope::read}),
  row_for<wire::broadcast>(
    "broadcast", right::service, by::contents,
    {.feature = wire::feature_broadcasts, .scopes = scope::send | scope::users}),
  row_for<wire::read_notices>(
    "notices", right::service, by::contents,
    of_all_tenants({.feature = wire::feature_notices, .paged = true, .scopes = scope::users})),
  row_for<wire::confirm_notices>(
    "confirmNotices", right::service, by::contents,
    of_all_tenants({.feature = wire::feature_notices, .scopes = scope::users})),
  row_for<wire::prove>("prove", right::stranger, by::named_inbox,
                       {.format = record::format_with_proofs}),
  row_for<wire::quiet_login>("quietLogin", right::stranger, by::named_inbox,
                             {.format = record::format_with_quiet_logins, .audited = "login"}),
  row_for<wire::ticket_login>("ticketLogin", right::stranger, by::named_inbox,
                              {.format = record::format_with_quiet_logins}),
  row_for<wire::act_for>(
    "actFor", right::service, by::named_inbox,
    {.format = record::format_with_quiet_logins, .audited = "act", .scopes = scope::act}),
  row_for<wire::list_accounts>(
    "accounts", right::service, by::contents,
    {.format = record::format_with_quiet_logins, .paged = true, .scopes = scope::users}),
  row_for<wire::list_rooms>(
    "rooms", right::service, by::contents,
    {.format = record::format_with_quiet_logins, .paged = true, .scopes = scope::rooms}),
  row_for<wire::close_account>("closeAccount", right::user, by::named_inbox,
                               {.format = record::format_with_quiet_logins,
                                .audited = "close-account",
                                .scopes = scope::users}),
  row_for<wire::get_avatar>("getAvatar", right::user, by::named_inbox,
                            {.format = record::format_with_avatars,
                             .paged = true,
                             .moves_piece = true,
                             .scopes = scope::send}),
  row_for<wire::set_privacy>("setPrivacy", right::user, by::inbox, of_safety()),
  row_for<wire::ask_privacy>("privacy", right::user, by::inbox, of_safety()),
  row_for<wire::expel>("expel", right::member, by::room, of_safety(scope::rooms)),
  row_for<wire::enter>("enter", right::user, by::room, of_safety()),
  row_for<wire::change_links>("links", right::member, by::room, of_safety(scope::rooms, true)),
  row_for<wire::read_room_log>("roomLog", right::member, by::room, of_safety(scope::rooms, true)),
  row_for<wire::list_invitations>("invitations", right::user, by::inbox,
                                  of_safety(scope::none, true)),
  row_for<wire::report>("report", right::user, by::contents, of_safety()),
  row_for<wire::list_reports>("reports", right::user, by::inbox, of_safety(scope::none, true)),
  row_for<wire::grow>("grow", right::member, by::contents,
                      {.format = record::format_with_quiet_logins, // Its result has a name.
                       .feature = wire::feature_growing,
                       .scopes = scope::send}),
  row_for<wire::read_growing>(
    "growing", right::member,
    by::room,
    {.format = record::format_with_quiet_logins, .feature = wire::feature_growing, .paged = true}),
  row_for<wire::resolve>("resolve", right::service, by::session, of_apps(scope::none)),
  row_for<wire::get_room>("getRoom", right::member, by::room, of_apps(scope::rooms)),
  row_for<wire::put_user>("putUser", right::service, by::named_inbox,
                          of_apps(scope::users, "put-user")),
  row_for<wire::issue_token>("issueToken", right::service, by::named_inbox,
                             of_apps(scope::users | scope::act)),
  row_for<wire::ask_people>("people", right::user, by::inbox, page_of_apps(scope::users)),
  row_for<wire::find_people>("findPeople", right::user, by::inbox, page_of_apps(scope::users)),
  row_for<wire::find_rooms>("findRooms", right::user, by::inbox, page_of_apps(scope::rooms)),
  row_for<wire::list_blocks>("blocks", right::service, by::named_inbox, page_of_apps(scope::users)),
  row_for<wire::stop_growing>("stopGrowing", right::member, by::room, of_apps(scope::none)),
  row_for<wire::import_batch>("importBatch", right::service, by::contents, of_apps(scope::import)),
  row_for<wire::export_page>("exportPage", right::service, by::room, page_of_apps(scope::read)),
  row_for<wire::list_chats>("chats", right::service, by::contents, page_of_apps(scope::read)),
  row_for<wire::pull>("pull", right::service, by::contents, page_of_apps(scope::read)),
  row_for<wire::settle>("settle", right::service, by::contents, of_apps(scope::read)),
  row_for<wire::set_keys>("setKeys", right::user, by::inbox, of_sealed(false, "set-keys")),
  row_for<wire::ask_keys>("keys", right::user, by::inbox, of_sealed(true)),
  row_for<wire::commit_keys>("commit", right::member, by::contents, of_sealed()),
  row_for<wire::read_key_log>("keyLog", right::member, by::room, of_sealed(true)),
  row_for<wire::pin_message>("pin", right::member, by::room, of_rich(scope::rooms)),
  row_for<wire::set_disappearing>("setDisappearing", right::member, by::contents,
                                  of_rich(scope::rooms)),
  row_for<wire::list_reactions>("reactions", right::member, by::room, of_rich(scope::read, true)),
  row_for<wire::list_threads>("threads", right::member, by::room, of_rich(scope::none, true)),
  row_for<wire::change_thread>("changeThread", right::member, by::room, of_rich(scope::none)),
  row_for<wire::set_push>("setPush", right::user, by::inbox, of_push(true)),
  row_for<wire::ask_push>("push", right::user, by::inbox, of_push()),
  row_for<wire::quiet_hours>("setQuietHours", right::user, by::inbox, of_push()),
  row_for<wire::use_vault>("vault", right::user, by::inbox,
                           {.format = record::format_with_readers,
                            .feature = wire::feature_readers,
                            .paged = true,
                            .own_device = true}),
  row_for<wire::put_tenant>("putTenant", right::service, by::contents,
                            of_all_tenants(of_policy(scope::configure, false, "put-tenant"))),
  row_for<wire::get_tenant>("getTenant", right::service, by::contents,
                            of_all_tenants(of_policy(scope::configure))),
  row_for<wire::delete_tenant>("deleteTenant", right::service, by::contents,
                               of_all_tenants(of_policy(scope::configure, false, "delete-tenant"))),
  row_for<wire::list_tenants>("tenants", right::service, by::contents,
                              of_all_tenants(of_policy(scope::configure, true))),
  row_for<wire::add_outsiders>("addOutsiders", right::service, by::room,
                               of_all_tenants(of_policy(scope::rooms))),
  row_for<wire::room_type>("putRoomType", right::service, by::contents,
                           of_all_tenants(of_policy(scope::configure, false, "put-room-type"))),
  row_for<wire::delete_room_type>(
    "deleteRoomType", right::service, by::contents,
    of_all_tenants(of_policy(scope::configure, false, "delete-room-type"))),
  row_for<wire::rights_profile>("putProfile", right::service, by::contents,
                                of_all_tenants(of_policy(scope::configure, false, "put-profile"))),
  row_for<wire::delete_profile>(
    "deleteProfile", right::service, by::contents,
    of_all_tenants(of_policy(scope::configure, false, "delete-profile"))),
  row_for<wire::ask_rights>("rights", right::service, by::contents,
                            of_all_tenants(of_policy(scope::configure, true))),
  row_for<wire::set_roster>("setRoster", right::service, by::room, of_policy(scope::rooms)),
  row_for<wire::put_words>("putWords", right::service, by::contents,
                           of_policy(scope::moderate, false, "put-words")),
  row_for<wire::ask_words>("words", right::service, by::contents, of_policy(scope::moderate, true)),
  row_for<wire::find_cases>("cases", right::service, by::inbox, of_policy(scope::moderate, true)),
  row_for<wire::get_case>("getCase", right::service, by::room, of_policy(scope::moderate, true)),
  row_for<wire::judge_case>("decideCase", right::service, by::room,
                            of_policy(scope::moderate, false, "decide-case")),
  row_for<wire::annotate>("annotate", right::member, by::room, of_additions(scope::send)),
  row_for<wire::vote>("vote", right::member, by::room, of_additions()),
  row_for<wire::end_poll>("endPoll", right::member, by::room, of_additions(scope::send)),
  row_for<wire::send_signal>("signal", right::member, by::room, of_additions(scope::send)),
  row_for<wire::schedule>("schedule", right::member, by::contents, of_additions(scope::send)),
  row_for<wire::unschedule>("unschedule", right::member, by::room, of_additions(scope::send)),
  row_for<wire::list_scheduled>("listScheduled", right::member, by::contents,
                                of_additions(scope::send, true)),
  row_for<wire::remind>("remind", right::service, by::room, of_additions(scope::send)),
  row_for<wire::list_files>("files", right::member, by::room, of_additions(scope::read, true)),
  row_for<wire::search_all>("searchAll", right::user, by::inbox, of_additions(scope::none, true)),
  row_for<wire::unread_threads>("unreadThreads", right::user, by::inbox,
                                of_additions(scope::none, true)),
  row_for<wire::read_all>("readAll", right::user, by::inbox, of_additions()),
  row_for<wire::query_rooms>("queryRooms", right::service, by::named_inbox,
                             of_additions(scope::rooms, true)),
  row_for<wire::ask_delivery>("delivery", right::service, by::named_inbox,
                              of_additions(scope::read | scope::users, true)),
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
