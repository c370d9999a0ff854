#pragma once

#include "schema/wire.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The permissions of members in rooms, the rights of users, and the tables of both that backends
// set. core/room/permissions.hpp and core/access/ apply them.

namespace parley {

// -- in a room --------------------------------------------------------------------------------

/// An action that a role may allow. DO NOT RENUMBER: room types are stored as sets of these.
enum class permission : uint8_t {
  write,
  invite,
  see_log,
  approve,
  remove,
  ban,
  mute,
  write_in_quiet,
  quiet,
  recall_others,
  rename,
  announce,
  close,
  pace,
  seal,
  pin,
  mention_all,
  set_timer,
  open_mention_all,
  set_access,
  set_retention,
  share_history,
  appoint,
  transfer,
  dissolve,
  reply,
  react,
  attach,
  edit,
  recall_own,
  leave,
  see_members,
  skip_pace,
  count ///< Not a permission: how many there are.
};

struct permission_row {
  permission what;
  std::string_view name; ///< As backends and clients see it. DO NOT CHANGE.
  std::string_view meaning;
  wire::room_role lowest; ///< The lowest role that has it, unless a room type says otherwise.
};

/// THE table: the manual shows it, and a test walks it.
inline constexpr std::array<permission_row, static_cast<size_t>(permission::count)> permissions{{
  {permission::write, "write", "write messages", wire::room_role::member},
  {permission::invite, "invite", "invite", wire::room_role::member},
  {permission::see_log, "see_log", "see the moderation log, join requests, invitations and bans",
   wire::room_role::admin},
  {permission::approve, "approve", "approve and reject join requests", wire::room_role::admin},
  {permission::remove, "remove", "remove members", wire::room_role::admin},
  {permission::ban, "ban", "ban and unban", wire::room_role::admin},
  {permission::mute, "mute", "mute one member", wire::room_role::admin},
  {permission::write_in_quiet, "write_in_quiet", "write while the room is quiet",
   wire::room_role::admin},
  {permission::quiet, "quiet", "make the room read-only (quiet)", wire::room_role::admin},
  {permission::recall_others, "recall_others", "recall other members' messages",
   wire::room_role::admin},
  {permission::rename, "rename", "rename", wire::room_role::admin},
  {permission::announce, "announce", "set the announcement", wire::room_role::admin},
  {permission::close, "close", "close the room to new members", wire::room_role::admin},
  {permission::pace, "pace", "set slow mode, the delay for new members, and who may invite",
   wire::room_role::admin},
  {permission::seal, "seal", "turn on end-to-end encryption (seal)", wire::room_role::admin},
  {permission::pin, "pin", "pin and unpin messages", wire::room_role::admin},
  {permission::mention_all, "mention_all", "mention all members", wire::room_role::admin},
  {permission::set_timer, "set_timer", "set the timer of disappearing messages",
   wire::room_role::admin},
  {permission::open_mention_all, "open_mention_all", "let members mention all",
   wire::room_role::owner},
  {permission::set_access, "set_access", "set how users join", wire::room_role::owner},
  {permission::set_retention, "set_retention", "set the retention period", wire::room_role::owner},
  {permission::share_history, "share_history", "share the history", wire::room_role::owner},
  {permission::appoint, "appoint", "give members lower roles", wire::room_role::owner},
  {permission::transfer, "transfer", "transfer the room", wire::room_role::owner},
  {permission::dissolve, "dissolve", "dissolve the room", wire::room_role::owner},
  {permission::reply, "reply", "reply in threads", wire::room_role::member},
  {permission::react, "react", "react", wire::room_role::member},
  {permission::attach, "attach", "attach files", wire::room_role::member},
  {permission::edit, "edit", "edit own messages", wire::room_role::member},
  {permission::recall_own, "recall_own", "recall own messages", wire::room_role::member},
  {permission::leave, "leave", "leave the room", wire::room_role::member},
  {permission::see_members, "see_members", "list the members and the readers",
   wire::room_role::member},
  {permission::skip_pace, "skip_pace", "bypass slow mode and the delay for new members",
   wire::room_role::admin},
}};

/// A bit for each permission.
using permission_set = uint64_t;

template <class... More>
constexpr permission_set set_of(permission x, More... more) noexcept {
  return ((permission_set{1} << static_cast<unsigned>(x)) | ... | set_of(more));
}

inline constexpr permission_set all_permissions = set_of(permission::count) - 1;

/// Returns the permissions of a role that no room type changes.
constexpr permission_set usual_permissions(wire::room_role x) noexcept {
  permission_set result = 0;
  for (auto& row : permissions)
    result |= x >= row.lowest ? set_of(row.what) : 0;
  return result;
}

/// The names and the ranks of the built-in roles, by wire::room_role. A member acts only on those
/// of a lower rank.
inline constexpr std::array<std::string_view, 3> role_names{"member", "admin", "owner"};
inline constexpr std::array<uint8_t, 3> role_ranks{10, 50, 100};

/// The rank of an app's role that names none.
inline constexpr uint8_t usual_app_rank = 20;

/// A role of a room type.
struct typed_role {
  std::string name;
  uint8_t rank = 0;
  permission_set can = 0;

  friend bool operator==(const typed_role&, const typed_role&) = default;
};

/// A built-in role that it does not list has its usual permissions.
struct room_type {
  std::string name;
  std::vector<typed_role> roles{};
  bool hide_member_events = false;
  bool threads_apart = false;
  bool push_every_message = false;
  std::string watcher_role{}; ///< One of `roles`; empty: its rooms cannot be watched.

  friend bool operator==(const room_type&, const room_type&) = default;
};

// -- as a user --------------------------------------------------------------------------------

/// DO NOT RENUMBER: profiles are stored as sets of these.
enum class user_right : uint8_t {
  begin_chats,
  create_rooms,
  join_rooms,
  invite,
  search_people,
  change_profile,
  block,
  close_account,
  count ///< Not a right: how many there are.
};

struct user_right_row {
  user_right what;
  std::string_view name; ///< As backends and clients see it. DO NOT CHANGE.
  std::string_view meaning;
};

inline constexpr std::array<user_right_row, static_cast<size_t>(user_right::count)> user_rights{{
  {user_right::begin_chats, "begin_chats", "begin direct chats and ask for contacts"},
  {user_right::create_rooms, "create_rooms", "create rooms"},
  {user_right::join_rooms, "join_rooms", "find, watch and join rooms without an invitation"},
  {user_right::invite, "invite", "invite"},
  {user_right::search_people, "search_people", "search people"},
  {user_right::change_profile, "change_profile", "change the profile"},
  {user_right::block, "block", "block others"},
  {user_right::close_account, "close_account", "close the account"},
}};

/// A bit for each right of a user.
using right_set = uint16_t;

template <class... More>
constexpr right_set set_of(user_right x, More... more) noexcept {
  return static_cast<right_set>(((1U << static_cast<unsigned>(x)) | ... | set_of(more)));
}

inline constexpr right_set all_rights = set_of(user_right::count) - 1;

/// A confined user lacks these, whatever the profile says.
inline constexpr right_set denied_to_confined =
  set_of(user_right::begin_chats, user_right::create_rooms, user_right::invite,
         user_right::change_profile);

/// A confined user has these only if the profile allows them.
inline constexpr right_set withheld_from_confined =
  set_of(user_right::join_rooms, user_right::search_people);

/// A profile of rights says where its users differ from the usual.
struct rights_profile {
  std::string name;
  right_set allow = 0;
  right_set deny = 0;

  friend bool operator==(const rights_profile&, const rights_profile&) = default;
};

/// The profile of users who were given none, if there is one of this name.
inline constexpr std::string_view default_profile = "default";

// -- the settings -----------------------------------------------------------------------------

/// The part of the cluster's settings that backends set.
struct rights_settings {
  uint64_t version = 0; ///< It rises with each change.
  std::vector<room_type> room_types{};
  std::vector<rights_profile> profiles{};
};

/// Returns the type, role, profile or row of that name, or null.
template <class All>
constexpr auto find_named(All& all, std::string_view name) noexcept {
  auto at = std::ranges::find_if(all, [name](const auto& x) { return x.name == name; });
  return at == all.end() ? nullptr : &*at;
}

/// Returns the names of the rows of a table whose bits are set.
template <class Table>
std::vector<std::string_view> names_in(const Table& table, uint64_t set) {
  std::vector<std::string_view> result;
  for (auto& row : table)
    if ((set & set_of(row.what)) != 0)
      result.push_back(row.name);
  return result;
}

/// Returns the set of the rows of a table that are named. Unknown names are left out.
template <class Table>
auto set_named(const Table& table, const std::vector<std::string_view>& names) {
  decltype(set_of(table[0].what)) result = 0;
  for (auto name : names)
    if (auto row = find_named(table, name))
      result |= set_of(row->what);
  return result;
}

/// Returns the words of a refusal for a member or a user who lacks `what`.
template <class Table, class What>
std::string lack_of(const Table& table, What what) {
  auto& row = table[static_cast<size_t>(what)];
  return "you lack the permission '" + std::string{row.name} + "', to " + std::string{row.meaning};
}

template <class Table>
constexpr bool is_in_order(const Table& table) {
  for (size_t i = 0; i < table.size(); ++i)
    if (static_cast<size_t>(table[i].what) != i)
      return false;
  return true;
}

static_assert(is_in_order(permissions) && is_in_order(user_rights), "rows follow their enum");

} // namespace parley
