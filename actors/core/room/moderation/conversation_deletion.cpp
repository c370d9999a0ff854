#include "actors/core/room/moderation/conversation_deletion.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/moderation/forgetting.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <utility>

namespace parley::core::conversation_deletion {

namespace {

/// Kinds of rows (schema/keys.hpp) that stay. Waiting events, such as votes, are still delivered.
constexpr std::string_view kept_of_rooms = "sWV";
constexpr std::string_view kept_of_chats = "sWVmG";

template <class Map, class Is>
std::vector<user_id> users_of(const Map& all, Is is) {
  std::vector<user_id> result;
  for (auto& [user, x] : all)
    if (is(x))
      result.push_back(user);
  return result;
}

bool is_result(const room_state& room, const key& x) {
  return std::ranges::any_of(keys::results(room.id),
                             [&x](auto& y) { return y.from <= x && x < y.to; });
}

record::member waiting_member(const room_state& room, const record::member& before) {
  record::member result{before.name, false, no_stay.first, no_stay.last};
  result.shown = result.truly = {room.head, room.head};
  result.discreet = before.discreet;
  result.before = room.ordinal;
  result.waits_from = room.head + 1;
  return result;
}

} // namespace

void begin(room_state& room, room_log& log, const waiting_request& x) {
  auto& last = log.store(on_behalf_of(service_name), 0,
                         wire::event{wire::event_kind::data_changed, {}}, 0, shown_in::nowhere);
  log.note_size(last.seq, last.bytes.size_bytes(), 0); // The tenant's usage leaves it out.
  record::outbox order{room.id, log.next_version(), room.conversation->kind, {}};
  order.order.what = record::tenant_order::verb::delete_conversation;
  order.ordered = {as_confirmer(room.id)};
  auto& row = *room.conversation;
  row.deletion = order.version;
  row.first = room.head; // Else webhooks would report this record as lost.
  row.first_time = room.last_time;
  row.gone = room.ordinal;
  log.note_row_change();
  log.put_conversation();
  log.put_outbox({std::move(order), x.from->session, x.what.number});
  log.rows().frees = true;
  log.flush();
}

void end_memberships(room_state& room, room_log& log) {
  auto outsiders = users_of(room.members.outsiders(), [](auto&) { return true; });
  for (auto some : parts_of(outsiders, limits::page_rows)) {
    drop_outsiders(room, log, some, true);
    log.flush_if_complete();
  }
  room.members.erase_notes(log.rows());
  room.conversation->tags.clear();
  room.conversation->picture = 0;
  auto current = users_of(room.members.members(), [](auto& x) { return x.left == 0; });
  for (auto some : parts_of(current, limits::page_rows / 2)) {
    record::outbox news{room.id,
                        room.is_direct() ? room.relation.next_version() : log.next_version(),
                        room.conversation->kind,
                        {}};
    for (auto user : some) {
      auto title = room.is_direct() ? room.members.find(room.other_than(user))->name
                                    : std::string{deleted_name};
      auto& told = news.members.emplace_back(listed_as(room, user, title));
      told.left = std::max(room.head, told.joined);
    }
    log.put_outbox({std::move(news), {}, 0});
    log.flush_if_complete();
  }
  if (room.is_direct())
    for (auto user : users_of(room.members.members(), [](auto&) { return true; }))
      forget_knock(room, log, user);
  log.put_conversation();
  forget_room_in_notices(room, log);
}

void order_forgetting(room_state& room, room_log& log) {
  using enum record::tenant_order::verb;
  auto all = users_of(room.members.members(), [](auto&) { return true; });
  for (auto some : parts_of(all, limits::page_rows)) {
    record::outbox row{room.id, log.next_version(), room.conversation->kind, {}};
    row.order = {room.is_direct() ? forget_chat : forget_conversation, room.tenant, room.head};
    row.ordered.assign(some.begin(), some.end());
    log.put_outbox({std::move(row), {}, 0});
    log.flush_if_complete();
  }
}

std::vector<key_range> rows_of(const room_state& room) {
  auto result = keys::lesser_rows_of(room.id);
  std::erase_if(result,
                [kept = room.is_direct() ? kept_of_chats : kept_of_rooms](const key_range& x) {
                  return kept.find(x.from.bytes()[1]) != std::string_view::npos;
                });
  return result;
}

/// Without its result, a send that is repeated after the deletion would be stored again.
void erase(const room_state& room, room_log& log, const row& x) {
  if (!room.is_direct() || !is_result(room, x.key))
    return log.rows().erase(x.key);
  auto results = record::decode_client_ids(x.value.bytes());
  for (auto& result : results)
    result.digest = 0;
  log.rows().put(x.key, results.empty() ? frame{} : record::encode(results));
}

void finish(room_state& room, room_log& log) {
  auto before = *room.conversation;
  auto& row =
    room.conversation.emplace(record::conversation{before.kind, {}, false, before.created});
  row.first = before.first;
  row.first_time = before.first_time;
  row.gone = before.gone;
  row.noted = true;
  row.deleted = true;
  row.revisions = row.recent.complete_after = before.revisions + 1;
  if (before.timer != 0)
    log.rows().erase(keys::timer(room.id, before.timer));
  if (room.is_direct()) {
    row.keep = before.keep;
    row.disappearing_by = before.disappearing_by;
    row.files_from = before.first;
    row.sealing = before.sealing;
    row.sealing.switched = before.is_sealed();
    for (auto user : users_of(room.members.members(), [](auto&) { return true; }))
      room.members.put(user, waiting_member(room, *room.members.find(user)), log.rows());
  } else {
    row.dissolved = true;
    row.dissolved_at = room.now.trusted();
  }
  log.put_conversation();
}

} // namespace parley::core::conversation_deletion
