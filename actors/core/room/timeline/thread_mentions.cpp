#include "actors/core/room/timeline/thread_mentions.hpp"

#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"
#include "schema/limits/watchers.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// A member who cannot see the root could not mark the thread as read.
void add_thread_mention(room_state& room, room_log& log, user_id user,
                        const record::thread_mention& x) {
  auto found = room.members.current(user);
  if (found == nullptr || user == x.by || found->block_of(x.by) != nullptr
      || !is_in_stay(history_view::of_member(*found, room.conversation->shared_from), x.root))
    return;
  auto member = *found;
  auto& all = member.thread_mentions;
  if (all.size() == limits::thread_mentions)
    all.erase(all.begin());
  all.push_back(x);
  room.members.put(user, member, log.rows());
  log.note_row_change(user);
}

} // namespace

std::set<user_id> users_mentioned_in(const wire::content& x) {
  std::set<user_id> result;
  if (x.extra)
    for (auto given : wire::mentioned_in(*x.extra))
      if (auto name = normalize_name(given))
        result.insert(user_of(*name));
  return result;
}

void move_thread_mentions(room_state& room, room_log& log, const record::thread_mention& reply,
                          const std::set<user_id>& before, const std::set<user_id>& now) {
  if (room.rules.format < record::format_with_channels)
    return;
  for (auto user : before)
    if (!now.contains(user))
      drop_thread_mentions(room, log, user, [&reply](auto& x) { return x.seq == reply.seq; });
  for (auto user : now)
    if (!before.contains(user))
      add_thread_mention(room, log, user, reply);
}

bool drop_thread_mentions(room_state& room, room_log& log, user_id user,
                          const std::function<bool(const record::thread_mention&)>& is_gone) {
  auto found = room.members.current(user);
  if (found == nullptr || std::ranges::none_of(found->thread_mentions, is_gone))
    return false;
  auto member = *found;
  std::erase_if(member.thread_mentions, is_gone);
  room.members.put(user, member, log.rows());
  log.note_row_change(user);
  return true;
}

} // namespace parley::core
