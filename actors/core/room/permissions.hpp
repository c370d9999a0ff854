#pragma once

#include "schema/wire.hpp"

#include <array>
#include <string_view>

namespace parley::core {

/// What a role may allow in a room.
enum class permission : uint8_t {
  write, ///< Messages, edits, reactions.
  invite,
  see_asking, ///< Users who ask to join, banned and invited ones, and the log.
  approve,    ///< Or refuse.
  kick,
  ban,            ///< And unban.
  mute,           ///< A member with a lower role.
  write_in_quiet, ///< While other members may not.
  quiet,
  recall_others, ///< Messages of a member with a lower role.
  rename,
  announce,
  close, ///< The entrance.
  pace,  ///< Slow mode, newcomers, and who may invite.
  seal,  ///< Turn on end-to-end encryption.
  pin,
  mention_all,
  disappear,        ///< Set after how long messages disappear.
  open_mention_all, ///< To all members.
  access,
  keep,    ///< How long messages are kept.
  share,   ///< The history, with members who join later.
  appoint, ///< Admins.
  transfer,
  dissolve,
  count ///< Not a permission: how many there are.
};

struct permission_row {
  core::permission what;
  std::string_view name;
  wire::room_role lowest; ///< That has it, like all above.
};

/// THE table: docs/build/protocol.md shows it, and a test walks it.
inline constexpr std::array<permission_row, static_cast<size_t>(permission::count)> permissions{{
  {permission::write, "write, edit, react", wire::room_role::member},
  {permission::invite, "invite", wire::room_role::member},
  {permission::see_asking, "see the log, and who asks, is invited or banned",
   wire::room_role::admin},
  {permission::approve, "approve and refuse who asks", wire::room_role::admin},
  {permission::kick, "kick", wire::room_role::admin},
  {permission::ban, "ban and unban", wire::room_role::admin},
  {permission::mute, "mute one member", wire::room_role::admin},
  {permission::write_in_quiet, "write while the room is quiet", wire::room_role::admin},
  {permission::quiet, "make the room quiet", wire::room_role::admin},
  {permission::recall_others, "recall what others wrote", wire::room_role::admin},
  {permission::rename, "rename", wire::room_role::admin},
  {permission::announce, "announce", wire::room_role::admin},
  {permission::close, "close the entrance", wire::room_role::admin},
  {permission::pace, "set slow mode, the wait of newcomers and who invites",
   wire::room_role::admin},
  {permission::seal, "seal the room", wire::room_role::admin},
  {permission::pin, "pin and unpin messages", wire::room_role::admin},
  {permission::mention_all, "mention all members", wire::room_role::admin},
  {permission::disappear, "let messages disappear", wire::room_role::admin},
  {permission::open_mention_all, "let members mention all", wire::room_role::owner},
  {permission::access, "say how one enters", wire::room_role::owner},
  {permission::keep, "say how long messages are kept", wire::room_role::owner},
  {permission::share, "share the history", wire::room_role::owner},
  {permission::appoint, "appoint and dismiss admins", wire::room_role::owner},
  {permission::transfer, "transfer the room", wire::room_role::owner},
  {permission::dissolve, "dissolve the room", wire::room_role::owner},
}};

constexpr bool in_order(const decltype(permissions)& table) {
  for (size_t i = 0; i < table.size(); ++i)
    if (static_cast<size_t>(table[i].what) != i)
      return false;
  return true;
}

static_assert(in_order(permissions), "every permission has its row, in the order of the enum");

constexpr bool may(wire::room_role who, permission what) {
  return who >= permissions[static_cast<size_t>(what)].lowest;
}

} // namespace parley::core
