#include "schema/room_presets.hpp"

namespace parley {

namespace {

/// No preset lists `invite` for users: a listed role with it could open every managed room.
std::vector<room_type> make_presets() {
  using enum permission;
  constexpr auto takes_part = usual_permissions(wire::room_role::member) & ~set_of(invite);
  constexpr auto comments = set_of(write, react, recall_own);
  constexpr auto keeps_order =
    set_of(see_log, approve, remove, ban, mute, recall_others, pin, write_in_quiet, skip_pace);
  constexpr auto serves = set_of(invite, remove, rename, pin, see_log, write_in_quiet, skip_pace);
  constexpr auto member_rank = role_ranks.front();
  typed_role moderator{"moderator", 40, takes_part | keeps_order};
  return {
    {.name = "messaging", .push_every_message = true},
    {.name = "team",
     .roles = {{"guest", 5, takes_part}, {"visitor", 1, set_of(see_members)}},
     .threads_apart = true,
     .watcher_role = "visitor"},
    {.name = "community",
     .roles = {moderator, {"visitor", 1, 0}},
     .hide_member_events = true,
     .threads_apart = true,
     .watcher_role = "visitor"},
    {.name = "livestream",
     .roles = {{"member", member_rank, comments | set_of(leave)},
               moderator,
               {"visitor", 1, comments}},
     .hide_member_events = true,
     .watcher_role = "visitor"},
    {.name = "support",
     .roles = {{"member", member_rank, takes_part & ~set_of(leave)},
               {"agent", 40, takes_part | serves}}},
  };
}

uint8_t rank_of(const wire::typed_role& x) {
  auto built_in = static_cast<size_t>(std::ranges::find(role_names, x.name) - role_names.begin());
  if (built_in < role_names.size())
    return role_ranks[built_in];
  return x.rank != 0 ? static_cast<uint8_t>(x.rank) : usual_app_rank;
}

} // namespace

std::span<const room_type> room_presets() {
  static const auto all = make_presets();
  return all;
}

room_type declared_type(const wire::room_type& x) {
  auto presets = room_presets();
  auto preset = find_named(presets, x.preset);
  auto result = preset != nullptr ? *preset : room_type{};
  auto keeps = [&x](std::string_view field) { return std::ranges::count(x.without, field) == 0; };
  result.name = x.type;
  result.hide_member_events =
    x.hide_member_events || (result.hide_member_events && keeps("hide_member_events"));
  result.threads_apart = x.threads_apart || (result.threads_apart && keeps("threads_apart"));
  result.push_every_message =
    x.push_every_message || (result.push_every_message && keeps("push_every_message"));
  if (!x.watcher_role.empty() || !keeps("watcher_role"))
    result.watcher_role = x.watcher_role;
  for (auto& role : x.roles) {
    auto known = find_named(result.roles, role.name);
    auto rank = known != nullptr && role.rank == 0 ? known->rank : rank_of(role);
    auto& made = known != nullptr ? *known : result.roles.emplace_back();
    made.name = role.name;
    made.rank = rank;
    made.can = set_named(permissions, role.can);
  }
  return result;
}

} // namespace parley
