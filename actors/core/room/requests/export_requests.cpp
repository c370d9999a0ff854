#include "actors/core/room/requests/export_requests.hpp"

#include "actors/core/room/members/membership.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/limits/apps.hpp"

#include <algorithm>

namespace parley::core {

void export_requests::decide(const waiting_request& x, const wire::export_page& body) {
  if (!room_.is_read_by(*x.from))
    return log_.refuse(x, ec::forbidden, only_backends_read);
  std::vector<user_id> users;
  std::vector<query> wanted;
  auto& all = room_.members.members();
  for (auto at = all.upper_bound(body.after);
       at != all.end() && users.size() < limits::exported_members; ++at) {
    users.push_back(at->first);
    wanted.push_back(
      {keys::hidden(room_.id, at->first, room_.first(), room_.head), limits::hidden_per_member});
  }
  if (room_.conversation->picture != 0 && !body.after)
    wanted.push_back(query::of_row(keys::room_picture(room_.id)));
  if (wanted.empty())
    return show(x, {}, {});
  reads_.load_for(x, std::move(wanted),
                  [this, x, users](const rows& found) { show(x, users, found); });
}

/// `found` has the hidden messages of each user, and on the first page the picture behind them.
void export_requests::show(const waiting_request& x, const std::vector<user_id>& users,
                           const rows& found) {
  auto& now = *room_.conversation;
  wire::exported page{room_.id, now.key, room_.is_direct(), now.dissolved, head()};
  std::optional<record::picture> picture;
  if (found.results.size() > users.size() && !found.results.back().empty())
    picture = record::decode<record::picture>(found.results.back().front().value.bytes());
  if (picture)
    page.head.picture = picture->bytes;
  for (size_t i = 0, seqs = 0; i < users.size() && seqs < limits::hidden_per_member; ++i) {
    page.next = users[i];
    auto member = room_.members.find(users[i]);
    if (member == nullptr)
      continue;
    auto& state = page.members.emplace_back(state_of(*member));
    state.disappearing = room_.is_direct() ? now.disappearing_for(users[i]) : 0;
    for (auto& row : found.results[i])
      state.hidden.push_back(keys::seq_at_end(row.key.bytes()));
    seqs += state.hidden.size();
  }
  if (auto& all = room_.members.members(); all.upper_bound(page.next) == all.end())
    page.next = {};
  log_.answer(x, std::move(page));
}

wire::conversation_head export_requests::head() const {
  auto& now = *room_.conversation;
  wire::conversation_head result{now.created,
                                 now.title,
                                 now.announcement,
                                 now.access,
                                 room_.is_live(),
                                 now.shared_from,
                                 now.keep,
                                 views_of(now.tags),
                                 now.data,
                                 now.directory,
                                 now.members_mention_all,
                                 now.disappearing,
                                 now.quiet,
                                 now.slow,
                                 now.newcomers};
  if (room_.is_direct())
    return result;
  if (now.inviters != (now.managed ? wire::room_role::owner : wire::room_role::member))
    result.inviters = wire::inviters_from(now.inviters);
  result.sealable = now.sealable;
  result.type = now.type;
  auto owns = [](auto& x) { return x.second.owner && x.second.left == 0; };
  result.orphaned = !now.managed && std::ranges::none_of(room_.members.members(), owns);
  return result;
}

/// A member of a direct chat who has seen nothing gets a stay behind the head: none would mean all.
wire::member_state export_requests::state_of(const record::member& x) const {
  wire::member_state result{
    .user = x.name, .role = x.role(), .muted_until = x.muted_until, .data = x.data};
  for (auto& stay : x.earlier)
    result.stays.push_back({stay.first, stay.last});
  result.stays.push_back(has_stay(x) ? wire::stay{x.joined, x.left}
                                     : wire::stay{room_.head + 1, 0});
  if (x.truly.read < visible_end(x, room_.head))
    result.unread_from = x.truly.read + 1;
  result.unlisted = room_.is_direct() && !has_stay(x);
  result.removed = x.removed;
  result.app_role = x.app_role;
  result.outsider = x.outsider;
  if (auto& room = *room_.conversation; x.left == 0 && !room_.is_direct()) {
    result.senior = !room.managed && is_senior(room, x);
    std::chrono::microseconds wait = std::chrono::seconds{room.newcomers};
    if (!x.vouched && room.newcomers != 0 && x.since + wait.count() > room_.now.trusted())
      result.newcomer_since = x.since;
  }
  return result;
}

} // namespace parley::core
