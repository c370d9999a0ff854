#include "actors/core/room/backfill.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/moderation/moderation_log.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

backfill::backfill(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads) {
  // nop
}

void backfill::begin() {
  if (until_ == 0)
    until_ = room_.head;
  if (room_.committed_head >= until_ && !std::exchange(has_begun_, true))
    read_page(room_.first());
}

void backfill::read_page(seq_t from) {
  query page{keys::messages(room_.id, from, std::max(until_, from - 1)), limits::page_rows,
             limits::page_bytes};
  reads_.look_up({page}, [this](const rows& found) {
    auto& rows = found.results[0];
    people strangers;
    for (auto& row : rows)
      if (auto stored = wire::decode_server(row.value))
        look_at(std::get<wire::message>(stored->body), strangers);
    note(strangers);
    auto last = rows.empty() ? UINT64_MAX : keys::seq_at_end(rows.back().key.bytes());
    if (last < until_)
      return read_page(last + 1);
    finish();
  });
}

void backfill::look_at(const wire::message& record, people& strangers) {
  auto event = std::get_if<wire::event>(&record.body);
  if (event == nullptr)
    return;
  auto& now = *room_.conversation;
  if (event->kind == wire::event_kind::created || event->kind == wire::event_kind::renamed) {
    if (record.time < now.titled_at)
      note_earlier_title(now, record.sender);
    else
      give_title(now, record.sender, record.time);
  }
  if (moderation_log::is_private(event->kind))
    for (auto name : event->members)
      if (!room_.members.find(user_of(name)))
        strangers.emplace_back(user_of(name), name);
}

void backfill::note(const people& strangers) {
  for (auto some : parts_of(strangers, limits::page_rows)) {
    note_strangers(room_, log_, {some.begin(), some.end()});
    log_.flush_if_complete();
  }
}

/// A room that was left long ago may have dropped out of the list.
void backfill::finish() {
  people strangers;
  for (auto& [user, member] : room_.members.members())
    if (member.left != 0)
      strangers.emplace_back(user, member.name);
  for (auto& [user, outsider] : room_.members.outsiders())
    strangers.emplace_back(user, outsider.name);
  note(strangers);
  room_.conversation->noted = true;
  log_.put_conversation();
}

} // namespace parley::core
