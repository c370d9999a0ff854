#pragma once

#include "schema/record.hpp"
#include "schema/rights.hpp"

// THE place that says what a member may do in a room. It applies the tables of schema/rights.hpp,
// and the settings of a room that are shorthands for them.

namespace parley::core {

/// Returns true if a built-in role has the permission in a room without a type.
constexpr bool may(wire::room_role who, permission what) {
  return who >= permissions[static_cast<size_t>(what)].lowest;
}

/// These put something into the timeline. A service has them in every conversation.
inline constexpr permission_set writing_permissions = set_of(
  permission::write, permission::reply, permission::react, permission::attach, permission::edit);

/// A mute and a quiet room take these away.
inline constexpr permission_set speaking_permissions =
  writing_permissions | set_of(permission::invite);

/// These hold also in a dissolved room, and the first one also for a past member.
inline constexpr permission_set lasting_permissions =
  set_of(permission::recall_own, permission::leave, permission::see_members);

/// A backend keeps these in a dissolved room, so that it can remove personal data.
inline constexpr permission_set cleanup_permissions =
  set_of(permission::recall_others, permission::remove);

/// Both users of a direct chat have these.
inline constexpr permission_set direct_permissions =
  writing_permissions
  | set_of(permission::recall_own, permission::see_members, permission::set_timer);

/// A watcher has at most these of the permissions of the type's `watcher_role`.
inline constexpr permission_set watcher_permissions =
  writing_permissions
  | set_of(permission::recall_own, permission::see_members, permission::skip_pace);

/// A tenant's moderators have these in its watchable rooms, with the rank of an admin.
inline constexpr permission_set moderator_permissions =
  watcher_permissions
  | set_of(permission::write_in_quiet, permission::see_log, permission::recall_others,
           permission::mute, permission::remove, permission::ban);

/// The rank and the permissions of a role in a room.
struct standing {
  permission_set can = 0;
  uint8_t rank = 0;
};

/// Returns the type's entry for a role, or null. An app's role that the type does not list counts
/// as the built-in one.
inline const auto* listed_role(wire::room_role role, std::string_view app_role,
                               const room_type& type) {
  auto listed = find_named(type.roles, app_role);
  return listed != nullptr ? listed : find_named(type.roles, role_names[static_cast<size_t>(role)]);
}

/// `type` is that of the room. It is null if the room has none, or if that was deleted. The room's
/// `inviters` applies to each role that the type does not list.
inline standing standing_of(wire::room_role role, std::string_view app_role,
                            const record::conversation& room, const room_type* type) {
  static constexpr std::array usual{usual_permissions(wire::room_role::member),
                                    usual_permissions(wire::room_role::admin),
                                    usual_permissions(wire::room_role::owner)};
  auto index = static_cast<size_t>(role);
  standing result{usual[index], role_ranks[index]};
  if (role < room.inviters)
    result.can &= ~set_of(permission::invite);
  if (room.type.empty()) {
    if (room.members_mention_all)
      result.can |= set_of(permission::mention_all);
    return result;
  }
  if (type == nullptr)
    return {0, result.rank};
  auto listed = listed_role(role, app_role, *type);
  return listed != nullptr ? standing{listed->can, listed->rank} : result;
}

/// Returns true if the content is a reply that does not ask for a place in the room's timeline.
inline bool is_only_for_thread(const wire::content& x) noexcept {
  return x.thread() != 0 && !x.extra->also_in_room && !x.extra->mention_all;
}

/// Returns the permissions that a new message with this content needs.
inline permission_set needed_to_send(const wire::content& x) {
  if (!x.extra)
    return set_of(permission::write);
  auto sealed = x.as_sealed();
  auto has_files = x.as_file() || x.has_attachments() || (sealed && !sealed->files.empty());
  return (is_only_for_thread(x) ? 0 : set_of(permission::write))
         | (x.thread() != 0 ? set_of(permission::reply) : 0)
         | (has_files ? set_of(permission::attach) : 0);
}

} // namespace parley::core
