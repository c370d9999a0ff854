#pragma once

#include "schema/wire.hpp"

#include <type_traits>
#include <utility>
#include <variant>

namespace parley::client {

template <class T, class... Ts>
inline constexpr bool is_among = (std::is_same_v<T, Ts> || ...);

/// The requests that take a page's worth of credit. A test compares them with the node's table.
template <class T>
inline constexpr bool takes_page =
  is_among<T, wire::list_conversations, wire::read_history, wire::list_members, wire::read_versions,
           wire::get_file, wire::list_contacts, wire::ask_presence, wire::list_readers,
           wire::list_devices, wire::read_online_times, wire::search, wire::read_notices,
           wire::list_accounts, wire::list_rooms, wire::get_avatar, wire::change_links,
           wire::read_room_log, wire::list_invitations, wire::list_reports, wire::read_growing,
           wire::ask_people, wire::find_people, wire::find_rooms, wire::list_blocks,
           wire::export_page, wire::list_chats, wire::pull, wire::ask_keys, wire::read_key_log,
           wire::use_vault, wire::list_reactions, wire::list_threads, wire::list_tenants,
           wire::ask_rights, wire::ask_words, wire::find_cases, wire::get_case,
           wire::list_scheduled, wire::list_files, wire::search_all, wire::unread_threads,
           wire::query_rooms, wire::ask_delivery, wire::export_user, wire::get_usage,
           wire::list_audit_records, wire::browse_rooms, wire::ask_app_words>;

/// `index` is that of a wire::client_body.
constexpr bool is_paged(size_t index) noexcept {
  return [index]<size_t... I>(std::index_sequence<I...>) {
    return ((index == I && takes_page<std::variant_alternative_t<I, wire::client_body>>) || ...);
  }(std::make_index_sequence<std::variant_size_v<wire::client_body>>{});
}

} // namespace parley::client
