#include "actors/core/room/jobs/backfills.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/jobs/steps.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/moderation/moderation_log.hpp"
#include "actors/core/timeline/involvement.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"

#include <set>

namespace parley::core {

namespace {

using record_handler = std::function<void(const std::vector<wire::message>&)>;

/// Passes each page of the kept records up to `last` to `handle`.
job_step for_each_record(std::string_view name, const room_state& room, seq_t last,
                         record_handler handle) {
  auto decode = [handle = std::move(handle)](job_host&, const std::vector<row>& page) {
    std::vector<wire::message> records;
    for (auto& row : page)
      if (auto stored = wire::decode_server(row.value))
        records.push_back(std::get<wire::message>(std::move(stored->body)));
    handle(records);
  };
  return for_each_message(name, room.id, room.first(), last, decode);
}

void note_all(room_state& room, room_log& log, const people& strangers) {
  for (auto some : parts_of(strangers, limits::page_rows)) {
    note_strangers(room, log, {some.begin(), some.end()});
    log.flush_if_complete();
  }
}

void note_titles_and_names(room_state& room, room_log& log,
                           const std::vector<wire::message>& records) {
  auto& now = *room.conversation;
  people strangers;
  for (auto& record : records) {
    auto event = std::get_if<wire::event>(&record.body);
    if (event == nullptr)
      continue;
    if (event->kind == wire::event_kind::created || event->kind == wire::event_kind::renamed) {
      if (record.time < now.titled_at)
        note_earlier_title(now, record.sender);
      else
        give_title(now, record.sender, record.time);
      log.put_conversation();
    }
    if (moderation_log::is_private(event->kind))
      for (auto name : event->members)
        if (!room.members.find(user_of(name)))
          strangers.emplace_back(user_of(name), name);
  }
  note_all(room, log, strangers);
}

/// A room that was left long ago may have dropped out of the list.
void note_former_members(room_state& room, room_log& log) {
  people strangers;
  for (auto& [user, member] : room.members.members())
    if (member.left != 0)
      strangers.emplace_back(user, member.name);
  for (auto& [user, outsider] : room.members.outsiders())
    strangers.emplace_back(user, outsider.name);
  note_all(room, log, strangers);
  room.conversation->noted = true;
  log.put_conversation();
}

void index_records(room_log& log, const std::vector<wire::message>& records) {
  std::set<std::pair<user_id, seq_t>> entries;
  for (auto& x : records) {
    if (auto entry = involvement::entry_of_sender(x); entries.emplace(x.sender, entry).second)
      involvement::put(x.conversation, x.sender, entry, log.rows());
    involvement::put_named(x, log.rows());
    log.flush_if_complete();
  }
}

} // namespace

/// What follows the present head is noted when it is written.
job upgrade_room(room_state& room, room_log& log) {
  return {.kind = record::job_kind::upgrade_room,
          .uses_reserve = true,
          .steps = {
            for_each_record("note titles and names", room, room.head,
                            [&room, &log](auto& page) { note_titles_and_names(room, log, page); }),
            once("note former members", [&room, &log](auto&) { note_former_members(room, log); }),
          }};
}

job index_room(room_state& room, room_log& log) {
  auto from = room.conversation->involved_from;
  auto finish = [&room, &log](job_host&) {
    room.conversation->involved_from = 1;
    log.put_conversation();
  };
  return {.kind = record::job_kind::index_room,
          .uses_reserve = true,
          .steps = {
            for_each_record("index the history", room, from != 0 ? from - 1 : room.head,
                            [&log](auto& page) { index_records(log, page); }),
            once("mark the index as complete", finish),
          }};
}

} // namespace parley::core
