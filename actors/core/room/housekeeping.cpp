#include "actors/core/room/housekeeping.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/moderation/forgetting.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>

namespace parley::core {

housekeeping::housekeeping(room_state& room, room_log& log, lookups& reads, case_book& cases)
    : room_(room), log_(log), reads_(reads), cases_(cases) {
  // nop
}

void housekeeping::look(bool reclaimed) {
  auto now = room_.now.earliest();
  auto ends = is_due(room_.due, now);
  auto goes = room_.conversation
              && is_to_delete(*room_.conversation, room_.rules.keep.dissolved, now) && reclaimed
              && room_.first() > room_.head;
  if ((!ends && !goes) || reading_ || room_.failed() || !log_.is_settled())
    return;
  reading_ = true;
  query entries{keys::room_log(room_.id, UINT64_MAX)};
  if (ends)
    return reads_.load({entries, {keys::cases(room_.id)}},
                       [this](const rows& found) { end_what_is_over(found); });
  std::vector<query> rest{entries,
                          {keys::with_prefix(keys::links(room_.id))},
                          {keys::scheduled(room_.id)},
                          {keys::with_prefix(keys::room_picture(room_.id))}};
  for (auto& range : keys::results(room_.id))
    rest.push_back({range});
  for (auto& x : rest)
    x.max_rows = limits::page_rows;
  rest.push_back({keys::key_log(room_.id, 0, UINT64_MAX), limits::page_rows, limits::page_bytes});
  reads_.load(std::move(rest), [this](const rows& found) { delete_some(found); });
}

void housekeeping::end_what_is_over(const rows& found) {
  constexpr std::chrono::microseconds log_kept = limits::room_log_for;
  constexpr std::chrono::microseconds day = std::chrono::hours{24};
  reading_ = false;
  auto now = room_.now.earliest();
  auto next = log_.is_settled() ? INT64_MAX : now + day.count(); // For what was written meanwhile.
  auto is_over = [&](time_us end) {
    if (end > now)
      next = std::min(next, end);
    log_.flush_if_complete();
    return end <= now;
  };
  for (auto& row : found.results[0]) {
    auto entry = wire::decode_server(row.value);
    if (!entry || is_over(std::get<wire::message>(entry->body).time + log_kept.count()))
      log_.rows().erase(row.key);
  }
  for (auto& row : found.results[1])
    if (auto x = record::decode<record::report_case>(row.value.bytes()); x && is_over(x->until))
      cases_.erase(keys::seq_at_end(row.key.bytes()), *x);
  std::vector<user_id> ended;
  for (auto& [user, x] : room_.members.outsiders())
    if (x.until != 0 && is_over(x.until))
      ended.push_back(user);
  for (auto some : parts_of(ended, limits::page_rows)) {
    drop_outsiders(room_, log_, some);
    log_.flush_if_complete();
  }
  if (room_.is_importing())
    next = std::min(next, room_.conversation->import_until);
  room_.due = next == INT64_MAX ? 0 : next;
  log_.put_conversation();
}

/// A page of a dissolved room. Its title goes last; its row stays, so the id is not used again.
void housekeeping::delete_some(const rows& found) {
  reading_ = false;
  for (auto& rows : found.results)
    for (auto& row : rows)
      log_.rows().erase(row.key);
  if (log_.is_building())
    return;
  auto& outsiders = room_.members.outsiders();
  std::vector<user_id> page;
  for (auto at = outsiders.begin(); at != outsiders.end() && page.size() < limits::page_rows; ++at)
    page.push_back(at->first);
  drop_outsiders(room_, log_, page);
  forget_room_in_notices(room_, log_);
  room_.conversation->tags.clear();
  room_.conversation->picture = 0;
  record::outbox news{room_.id, log_.next_version(), room_.conversation->kind, {}};
  while (news.members.size() < limits::page_rows / 2 && !room_.members.empty()) {
    auto user = room_.members.members().begin()->first;
    auto& told = news.members.emplace_back(listed_as(room_, user, std::string{deleted_name}));
    told.left = told.left != 0 ? told.left : std::max(room_.head, told.joined);
    room_.members.erase(user, log_.rows());
    log_.building().removed.push_back(user);
  }
  if (!news.members.empty())
    log_.put_outbox({std::move(news), {}, 0});
  if (log_.is_building())
    return;
  auto& x = *room_.conversation;
  x.title = x.announcement = x.creator = x.offered_to = x.key = x.data = x.directory = {};
  x.titled_by = x.pictured_by = {};
  x.titled_before.clear();
  x.pins.clear();
  x.access = wire::room_access::closed;
  x.open = x.managed = false;
  log_.mark_for_purge();
  log_.put_conversation();
}

} // namespace parley::core
