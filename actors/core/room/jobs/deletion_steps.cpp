#include "actors/core/room/jobs/deletion_steps.hpp"

#include "actors/core/access/audit_events.hpp"
#include "actors/core/base/page.hpp"
#include "actors/core/jobs/orders.hpp"
#include "actors/core/jobs/steps.hpp"
#include "actors/core/room/additions/scheduled_messages.hpp"
#include "actors/core/room/members/direct_chat.hpp"
#include "actors/core/room/members/membership.hpp"
#include "actors/core/room/moderation/forgetting.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "schema/app_ids.hpp"
#include "schema/case_id.hpp"
#include "schema/codec.hpp"
#include "schema/rows/row_kinds.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// A wipe that the room has ordered of itself is confirmed by its next life.
bool holds_up_deletion(const record::outbox& x) {
  return !is_reminder(x) && x.wiped.empty();
}

job_step erase_messages_upto(conversation_id id, seq_t last) {
  return for_each_message("delete messages", id, 0, last, [](job_host& host, auto& page) {
    for (auto& x : page)
      host.changes().erase(x.key);
  });
}

// -- by itself ------------------------------------------------------------------------------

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

/// Ends memberships and invitations in the lists of users, and erases copies of the title.
void end_memberships(room_state& room, room_log& log) {
  auto outsiders = users_of(room.members.outsiders(), [](auto&) { return true; });
  for (auto some : parts_of(outsiders, limits::page_rows)) {
    drop_outsiders(room, log, some, true);
    log.flush_if_complete();
  }
  room.members.erase_notes(log.rows());
  room.conversation->tags.clear();
  auto current =
    users_of(room.members.members(), [](auto& x) { return x.left == 0 && x.name != deleted_name; });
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
  set_picture(room, log, {}, {});
  log.put_conversation();
  forget_room_in_notices(room, log);
}

/// Takes the conversation out of the lists of all who were ever in it.
void order_forgetting(room_state& room, room_log& log) {
  using enum record::job_order::verb;
  auto all = users_of(room.members.members(), [](auto& x) { return x.name != deleted_name; });
  for (auto some : parts_of(all, limits::page_rows)) {
    record::outbox row{room.id, log.next_version(), room.conversation->kind, {}};
    row.order = {room.is_direct() ? forget_chat : forget_conversation, room.tenant, room.head};
    row.ordered.assign(some.begin(), some.end());
    log.put_outbox({std::move(row), {}, 0});
    log.flush_if_complete();
  }
}

/// Without its result, a send that is repeated after the deletion would be stored again.
void erase_or_keep(const room_state& room, room_log& log, const row& x) {
  if (row_kinds::kind{"scheduled"}.has(x.key.bytes()))
    return erase_scheduled(
      log, x.key, record::decode<record::scheduled>(x.value.bytes()).value_or(record::scheduled{}));
  if (!room.is_direct() || !is_result(room, x.key))
    return log.rows().erase(x.key);
  auto results = record::decode_client_ids(x.value.bytes());
  for (auto& result : results)
    result.digest = 0;
  log.rows().put(x.key, results.empty() ? frame{} : record::encode(results));
}

void keep_the_rest(room_state& room, room_log& log) {
  auto before = *room.conversation;
  auto& row =
    room.conversation.emplace(record::conversation{before.kind, {}, false, before.created});
  row.first = before.first;
  row.first_time = before.first_time;
  row.gone = before.gone;
  row.noted = true;
  row.deleted = true;
  row.receipt = before.receipt;
  row.involved_from = before.involved_from != 0 ? 1 : 0;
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
  log.mark_for_purge();
}

// -- with the tenant ------------------------------------------------------------------------

/// The lists of the tenant's own users are deleted with those. In a direct chat a service of no
/// tenant may be a member, and is not marked.
void tell_outsiders(room_state& room, room_log& log, bool leaves) {
  room.members.erase_notes(log.rows());
  for (auto& [user, member] : room.members.members()) {
    if (!member.outsider && (!room.is_direct() || is_derived_name(member.name)))
      continue;
    record::outbox news{room.id, log.next_version(), room.conversation->kind, {}};
    if (leaves) {
      auto& told = news.members.emplace_back(listed_as(room, user, std::string{deleted_name}));
      told.left = told.left != 0 ? told.left : std::max(room.head, told.joined);
    } else {
      news.order = {record::job_order::verb::forget_conversation, room.tenant};
      news.ordered = {user};
    }
    log.put_outbox({std::move(news), {}, 0});
    log.flush_if_complete();
  }
}

void erase_cases(room_state& room, case_book& cases, room_log& log, const std::vector<row>& page) {
  for (auto& x : page) {
    auto found = record::decode<record::report_case>(x.value.bytes());
    case_id id{room.id, keys::seq_at_end(x.key.bytes())};
    cases.erase(id.seq, found.value_or(record::report_case{}), true);
    if (found && found->held)
      log.audit(room.out->audit_lines.emplace_back(audit_record_of_node(
        "delete-case", room.tenant, "case " + to_text(id), "kept by an operator")));
    log.flush_if_complete();
  }
}

void release_files_of(room_state& room, room_log& log, const std::vector<row>& messages) {
  std::map<user_id, std::vector<record::named_file>> by_keeper;
  for (auto& x : messages) {
    auto stored = wire::decode_server(x.value);
    if (auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr)
      for (auto& file : files_in(*message))
        by_keeper[message->sender].push_back({message->seq, file, false, true});
  }
  for (auto& [keeper, files] : by_keeper) {
    put_namings(room, log, keeper, log.next_version(), std::move(files));
    log.flush_if_complete();
  }
}

void erase_own_row(room_state& room, room_log& log) {
  auto& rows = log.rows();
  room.listed.follow(room.id, record::conversation{}, room.rules.format, rows);
  room.ordered.follow(room.id, {}, rows);
  room.cataloged.update(same_bits<user_id>(room.id), {}, room.rules.format, rows);
  if (room.timer() != 0)
    rows.erase(keys::timer(room.id, room.timer()));
  rows.erase(log.tenant_entry());
  rows.erase(keys::conversation(room.id));
  log.mark_for_purge();
}

} // namespace

/// Retention releases the files of the messages that are out of view.
job delete_by_itself(room_state& room, room_log& log, retention_line& kept) {
  auto which = room.is_direct() ? keys::deletion::of_chat : keys::deletion::of_room;
  auto wait_for_retention = [&kept](step_input) {
    return kept.owes_reclaiming() ? progress::wait_for("the release of files")
                                  : progress::next_step();
  };
  auto erase_page = [&room, &log](job_host&, const std::vector<row>& page) {
    for (auto& x : page) {
      erase_or_keep(room, log, x);
      log.flush_if_complete();
    }
  };
  return {
    .kind = record::job_kind::delete_conversation,
    .number = room.conversation->deletion,
    .uses_reserve = true,
    .awaits = holds_up_deletion,
    .steps = {
      after_outbox(once("end memberships", [&room, &log](auto&) { end_memberships(room, log); })),
      after_outbox(once("leave the lists", [&room, &log](auto&) { order_forgetting(room, log); })),
      {"release files", wait_for_retention},
      await_outbox("wait for the lists"),
      erase_messages_upto(room.id, room.head - 1),
      for_each_page("delete rows", keys::rows_to_delete(room.id, which), erase_page),
      once("write what stays", [&room, &log](auto&) { keep_the_rest(room, log); }),
    }};
}

/// It stores no cursor: a later life of the room may write before the order comes again, and begins
/// with what is left. No message is erased before all files are released, because a row may have
/// several.
job delete_with_tenant(room_state& room, room_log& log, case_book& cases) {
  auto id = room.id;
  return {.kind = record::job_kind::delete_conversation,
          .uses_reserve = true,
          .resumes = false,
          .awaits = holds_up_deletion,
          .steps = {
            after_outbox(
              once("end memberships", [&room, &log](auto&) { tell_outsiders(room, log, true); })),
            after_outbox(
              once("leave the lists", [&room, &log](auto&) { tell_outsiders(room, log, false); })),
            for_each_page(
              "delete cases", keys::cases(id),
              [&room, &cases, &log](auto&, auto& page) { erase_cases(room, cases, log, page); }),
            after_outbox(for_each_message(
              "release files", id, 0, UINT64_MAX,
              [&room, &log](auto&, auto& page) { release_files_of(room, log, page); })),
            erase_rows("delete rows", keys::rows_to_delete(id, keys::deletion::of_tenant)),
            erase_messages_upto(id, UINT64_MAX), // Until now, members' read marks refer to them.
            once("delete own row", [&room, &log](auto&) { erase_own_row(room, log); }),
          }};
}

} // namespace parley::core
