#include "actors/core/room/requests/export_requests.hpp"

#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <array>

namespace parley::core {

namespace {

/// A page of timers is named by the end of a task's key: its time and its number.
constexpr std::array<char, 2 * sizeof(uint64_t)> first_timers{};

} // namespace

void export_requests::decide(const waiting_request& x, const wire::export_page& body) {
  if (!room_.is_read_by(*x.from))
    return log_.refuse(x, refusals::needs_read_scope());
  if (!body.timers.empty())
    return read_timers(x, body.timers);
  if (!body.after && room_.rules.format >= record::format_with_audit)
    log_.append_apart([this, &x] { log_.audit(x); }); // An export also works on a full disk.
  std::vector<user_id> users;
  std::vector<query> wanted;
  auto& all = room_.members.members();
  for (auto at = all.upper_bound(body.after);
       at != all.end() && users.size() < limits::exported_members; ++at) {
    if (auto& y = at->second;
        !room_.is_direct() && !has_stay(y) && y.muted_until == 0 && !y.removed) // A watcher.
      continue;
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
  auto page = empty_page();
  if (room_.rules.format >= record::format_with_additions)
    page.timers = {first_timers.data(), first_timers.size()};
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

void export_requests::read_timers(const waiting_request& x, std::string_view from) {
  if (from.size() != first_timers.size())
    return log_.refuse(x, {ec::malformed, "'timers' must be that of an earlier answer"});
  auto at = static_cast<time_us>(keys::seq_at_end(from.substr(0, sizeof(time_us))));
  auto range = keys::tasks(room_.id, room_.timer(), INT64_MAX);
  range.from = std::clamp(keys::task(room_.id, at, keys::seq_at_end(from)), range.from, range.to);
  reads_.load_for(x, {{range, limits::page_rows + 1}},
                  [this, x](const rows& found) { take_tasks(x, found.results[0]); });
}

void export_requests::take_tasks(const waiting_request& x, const std::vector<row>& tasks) {
  timers_page page;
  std::vector<query> scheduled;
  for (size_t taken = 0; auto& one : tasks) {
    auto at = one.key.bytes();
    if (taken++ == limits::page_rows || scheduled.size() == limits::exported_scheduled) {
      page.next = at.substr(at.size() - first_timers.size());
      break;
    }
    auto task = record::decode<record::task>(one.value.bytes()).value_or(record::task{});
    if (task.kind == record::task_kind::reminder)
      page.reminders.push_back({keys::seq_at_end(at) - reminder_task, keys::time_of_timer(at)});
    else if (task.kind == record::task_kind::scheduled)
      scheduled.push_back(
        query::of_row(keys::scheduled(room_.id, task.user, keys::seq_at_end(at))));
  }
  if (scheduled.empty())
    return show_timers(x, page, {});
  reads_.load_for(x, std::move(scheduled),
                  [this, x, page](const rows& found) { show_timers(x, page, found); });
}

void export_requests::show_timers(const waiting_request& x, const timers_page& timers,
                                  const rows& scheduled) {
  std::vector<std::pair<uint64_t, record::scheduled>> waiting;
  for (auto& found : scheduled.results)
    for (auto& one : found)
      if (auto row = record::decode<record::scheduled>(one.value.bytes());
          row && row->state == wire::scheduled_state::waiting)
        waiting.emplace_back(keys::seq_at_end(one.key.bytes()), *std::move(row));
  auto page = empty_page();
  page.timers = timers.next;
  page.reminders = timers.reminders;
  for (auto& [id, row] : waiting)
    page.scheduled.push_back({room_.id, id, row.at, row.state, row.message});
  log_.answer(x, std::move(page));
}

wire::exported export_requests::empty_page() const {
  auto& now = *room_.conversation;
  return {room_.id, now.key, room_.is_direct(), now.dissolved, head()};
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
  if (auto read = std::max(x.truly.read, x.own ? x.own->seen : 0);
      read < visible_end(x, room_.head))
    result.unread_from = read + 1;
  result.unlisted = !has_stay(x);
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
