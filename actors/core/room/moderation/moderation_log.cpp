#include "actors/core/room/moderation/moderation_log.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/refusals.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

namespace parley::core {

moderation_log::moderation_log(room_state& room, room_log& log, lookups& reads,
                               const audience& online)
    : room_(room), log_(log), reads_(reads), online_(online) {
  // nop
}

bool moderation_log::is_private(wire::event_kind x) noexcept {
  using enum wire::event_kind;
  return x == asked || x == refused || x == banned || x == unbanned || x == muted;
}

wire::message put_log_entry(room_state& room, room_log& log, const origin& by,
                            const wire::event& what) {
  constexpr std::chrono::microseconds kept = limits::room_log_for;
  auto index = ++room.conversation->logged;
  wire::message entry{
    room.id, index, what.unlisted ? room.ordinal : 0, room.now.wall, by.user, by.name, {}, 0, what};
  log.rows().put(keys::room_log_entry(room.id, index), wire::encode_answer(0, entry));
  if (index > limits::room_log_entries)
    log.rows().erase(keys::room_log_entry(room.id, index - limits::room_log_entries));
  log.expect(room.now.trusted() + kept.count());
  log.put_conversation();
  return entry;
}

void moderation_log::add(const origin& by, const wire::event& what) {
  using enum wire::event_kind;
  auto is_of_members = what.kind == added || what.kind == removed || what.kind == appointed;
  if (room_.rules.upgrading || (is_of_members && room_.hides_member_events())) // It has an entry.
    return;
  auto entry = put_log_entry(room_, log_, by, what);
  online_.tell_some(room_.id, {wire::encode_answer(0, wire::logged{std::move(entry)})},
                    log_.building().shows, [this](user_id to) {
                      auto member = room_.members.current(to);
                      return member != nullptr
                             && (room_.standing_of(*member).can & set_of(permission::see_log)) != 0;
                    });
}

void moderation_log::add_in_private(const origin& by, const wire::event& what) {
  if (room_.rules.upgrading)
    log_.store(by, 0, what);
  else
    add(by, what);
}

void moderation_log::decide(const waiting_request& x, const wire::read_room_log& body) {
  auto code = room_.allows(*x.from, permission::see_log);
  if (code == ec::dissolved)
    code = room_.has_rank_for(*x.from, permission::see_log) ? ec::none
                                                            : refusals::lacks(permission::see_log);
  if (code != ec::none)
    return log_.refuse(x, code);
  auto before = body.before == 0 ? UINT64_MAX : body.before;
  query page{keys::room_log(room_.id, before), rows_of_page(body.limit) + 1, limits::page_bytes};
  reads_.load_for(x, {page}, [this, x, most = page.max_rows - 1](const rows& found) {
    wire::room_log_page result{room_.id};
    size_t bytes = 0;
    for (auto& row : found.results[0]) {
      bytes += row.value.size_bytes();
      auto is_full = result.records.size() == most || bytes > limits::page_bytes / 2;
      if (is_full && !result.records.empty()) {
        result.next = ~keys::seq_at_end(row.key.bytes()) + 1;
        break;
      }
      result.records.push_back(row.value.bytes());
    }
    log_.answer(x, std::move(result));
  });
}

} // namespace parley::core
