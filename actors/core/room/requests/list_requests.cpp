#include "actors/core/room/requests/list_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/members/member_search.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/room/size_limits.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/codec.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

list_requests::list_requests(room_state& room, room_log& log, lookups& reads,
                             const audience& online, std::function<profile_cache&()> profiles)
    : room_(room), log_(log), reads_(reads), online_(online), profiles_(std::move(profiles)) {
  // nop
}

void list_requests::decide(const waiting_request& x, const wire::get_room&) {
  if (room_.is_direct())
    return log_.refuse(x, refusals::needs_room());
  if (!room_.participant(x.from->user) && !room_.is_managed_by(*x.from)
      && !room_.is_watcher(*x.from))
    return log_.refuse(x, ec::not_member);
  auto shown = room_of(room_.id, *room_.conversation, x.from->is_service());
  if (x.from->kind == caller_kind::viewer)
    shown.tags.clear();
  else
    shown.data = room_.conversation->data;
  shown.threads_apart = room_.type() != nullptr && room_.type()->threads_apart;
  shown.limited = limited_features(room_, online_);
  shown.tenant = x.from->is_service() ? room_.tenant : std::string_view{};
  shown.can = names_in(permissions, room_.can(*x.from));
  shown.members = static_cast<uint32_t>(room_.members.size());
  shown.watchable = room_.is_watchable();
  shown.viewers = room_.viewers;
  if (room_.allows(*x.from, permission::see_members) != ec::none)
    shown.announcement = room_.conversation->announcement;
  log_.answer(x, std::move(shown));
}

void list_requests::decide(const waiting_request& x, const wire::list_members& body) {
  auto asker = x.from->user;
  if (!room_.participant(asker) && !room_.is_managed_by(*x.from) && !room_.is_watcher(*x.from))
    return log_.refuse(x, ec::not_member);
  auto newest = body.which == wire::member_list::newest;
  if (body.which != wire::member_list::members && !newest)
    return list_outsiders(x, body);
  if (auto wrong = room_.allows(*x.from, permission::see_members); wrong != ec::none)
    return log_.refuse(x, wrong);
  auto most = limit_of(body) + 1;
  if (!body.prefix.empty())
    return find_members(
      room_, profiles_(), body.prefix, body.after, most,
      [this, x](std::vector<user_id> found) { show_members(x, std::move(found)); });
  show_members(x, newest ? newest_after(body.after, most) : by_id_after(body.after, most));
}

size_t list_requests::limit_of(const wire::list_members& x) {
  auto with_data = wire::has_extra(x.with, wire::with_data);
  return std::min(rows_of_page(x.limit), with_data ? limits::members_with_data : SIZE_MAX);
}

/// `users` has one more than the page if another follows.
void list_requests::show_members(const waiting_request& x, std::vector<user_id> users) {
  if (auto wrong = room_.allows(*x.from, permission::see_members); wrong != ec::none)
    return log_.refuse(x, wrong); // It was lost during a search.
  auto& body = std::get<wire::list_members>(x.what.body);
  auto asker = x.from->user;
  auto limit = limit_of(body);
  auto with_data = wire::has_extra(body.with, wire::with_data);
  auto page = page_with_settings(*x.from);
  page.total = static_cast<uint32_t>(room_.is_direct() ? room_.members.members().size()
                                                       : room_.members.size());
  page.more = users.size() > limit;
  users.resize(std::min(users.size(), limit));
  auto is_admin = room_.has_rank_for(*x.from, permission::see_log);
  for (auto user : users) {
    auto& member = *room_.members.find(user);
    auto reach = is_limited::readers(room_) || room_.is_watcher(*x.from)
                   ? record::reach{}
                   : room_.reach_of(user, asker);
    page.members.push_back({user, member.name, member.owner, reach.delivered, reach.read,
                            member.role(), is_admin || user == asker ? member.muted_until : 0,
                            is_admin ? member.since : 0});
    page.members.back().app_role = member.app_role;
    page.members.back().outsider = member.outsider;
    if (with_data)
      page.members.back().data = member.data;
    if (!body.prefix.empty())
      profiles_().add_profile(user, page.people);
  }
  log_.answer(x, std::move(page));
}

wire::members_page list_requests::page_with_settings(const origin& from) const {
  auto& now = *room_.conversation;
  wire::members_page page{{},
                          0,
                          false,
                          now.access,
                          now.quiet,
                          now.announcement,
                          now.keep,
                          now.creator,
                          offered_to(now, room_.now.trusted()),
                          now.inviters,
                          now.slow,
                          now.newcomers,
                          now.history(),
                          now.managed};
  page.sealed = now.is_sealed();
  page.sealable = now.sealable;
  page.members_mention_all = now.members_mention_all;
  page.disappearing = now.disappearing_for(from.user);
  page.type = now.type;
  page.can = names_in(permissions, room_.can(from));
  return page;
}

std::vector<user_id> list_requests::by_id_after(user_id after, size_t most) const {
  std::vector<user_id> result;
  auto& all = room_.members.members();
  for (auto at = all.upper_bound(after); at != all.end() && result.size() < most; ++at)
    if (at->second.left == 0 || room_.is_direct())
      result.push_back(at->first);
  return result;
}

std::vector<user_id> list_requests::newest_after(user_id after, size_t most) const {
  if (room_.is_direct()) // Stays would tell of a block.
    return by_id_after(after, most);
  auto last = room_.members.find(after);
  std::pair behind{last != nullptr ? last->joined : UINT64_MAX, after};
  std::vector<std::pair<seq_t, user_id>> found;
  for (auto& [user, member] : room_.members.members())
    if (member.left == 0 && std::pair{member.joined, user} < behind)
      found.emplace_back(member.joined, user);
  auto end = found.begin() + static_cast<ptrdiff_t>(std::min(most, found.size()));
  std::partial_sort(found.begin(), end, found.end(), std::greater{});
  std::vector<user_id> result;
  std::for_each(found.begin(), end, [&result](auto& y) { result.push_back(y.second); });
  return result;
}

/// For admins. Other members see whom they have invited themselves.
void list_requests::list_outsiders(const waiting_request& x, const wire::list_members& body) {
  auto code = room_.allows(*x.from, permission::see_log);
  auto only_own = code == ec::forbidden && body.which == wire::member_list::invited;
  if (code != ec::none && !only_own)
    return log_.refuse(x, code);
  auto limit = rows_of_page(body.limit);
  auto page = page_with_settings(*x.from);
  size_t bytes = 0;
  for (auto& [user, outsider] : room_.members.outsiders()) {
    if (outsider.list(room_.now.trusted()) != body.which
        || (only_own && outsider.invited_by != x.from->user))
      continue;
    ++page.total;
    if (user <= body.after)
      continue;
    bytes += outsider.name.size() + outsider.reason.size();
    page.more = page.members.size() == limit || bytes > limits::page_bytes / 2;
    if (!page.more)
      page.members.push_back({.user = user,
                              .name = outsider.name,
                              .since = outsider.since,
                              .until = outsider.until,
                              .reason = outsider.reason});
  }
  log_.answer(x, std::move(page));
}

void list_requests::decide(const waiting_request& x, const wire::list_readers& body) {
  if (!room_.participant(x.from->user))
    return log_.refuse(x, ec::not_member);
  if (auto wrong = room_.allows(*x.from, permission::see_members); wrong != ec::none)
    return log_.refuse(x, wrong);
  if (is_limited::readers(room_))
    return log_.refuse(x, ec::too_many_members);
  if (body.seq > room_.committed_head || !room_.is_for(x.from->user, body.seq))
    return log_.refuse(x, ec::unknown_message);
  reads_.load_for(x, {{keys::messages(room_.id, body.seq, body.seq)}},
                  [this, x, body](const rows& found) { show_readers(x, body, found); });
}

void list_requests::show_readers(const waiting_request& x, const wire::list_readers& body,
                                 const rows& found) {
  auto stored =
    found.results[0].empty() ? std::nullopt : wire::decode_server(found.results[0][0].value);
  if (!stored || !room_.members.find(x.from->user))
    return log_.refuse(x, ec::unknown_message);
  auto sender = std::get<wire::message>(stored->body).sender;
  auto limit = rows_of_page(body.limit);
  wire::readers_page page{room_.id, body.seq};
  for (auto& [user, member] : room_.members.members()) {
    auto sees = room_.is_direct() || (member.left == 0 && room_.is_for(user, body.seq));
    if (!sees || user == sender || (member.discreet && !room_.is_direct()))
      continue;
    auto reach = room_.reach_of(user, x.from->user);
    ++page.members;
    page.delivered += std::max(reach.delivered, reach.read) >= body.seq;
    if (reach.read < body.seq)
      continue;
    ++page.read;
    if (user <= body.after)
      continue;
    page.more = page.readers.size() == limit;
    if (!page.more)
      page.readers.push_back({user, member.name});
  }
  log_.answer(x, std::move(page));
}

} // namespace parley::core
