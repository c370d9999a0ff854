#include "actors/core/room/housekeeping.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/members/membership.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>

namespace parley::core {

housekeeping::housekeeping(room_state& room, room_log& log, lookups& reads, case_book& cases)
    : room_(room), log_(log), reads_(reads), cases_(cases) {
  // nop
}

void housekeeping::look() {
  if (!is_due(room_.due, room_.now.earliest()) || reading_ || room_.failed() || !log_.is_settled())
    return;
  reading_ = true;
  reads_.load({{keys::room_log(room_.id, UINT64_MAX)}, {keys::cases(room_.id)}},
              [this](const rows& found) { end_what_is_over(found); });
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

} // namespace parley::core
