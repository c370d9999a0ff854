#include "actors/core/room/jobs/wipes.hpp"

#include "actors/core/jobs/steps.hpp"
#include "actors/core/room/additions/scheduled_messages.hpp"
#include "actors/core/room/jobs/backfills.hpp"
#include "actors/core/room/moderation/forgetting.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/find_place.hpp"
#include "actors/core/timeline/involvement.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>

namespace parley::core {

/// One pass over the records. The cursor's `seq` is where the current page begins, so a restart
/// reads that page again, and passes over the tombstones that it finds.
struct wipes::walk {
  wipe_ptr what;
  bool renames = false;
  std::optional<seq_t> next{}; ///< Set once the page is read: where the next one begins; 0: none.
  std::vector<seq_t> found{};  ///< What is still to do of the page, last first.
  std::optional<std::vector<row>> whole{}; ///< The stored row of the last of those.

  void look_at(const wire::message& record) {
    if (renames) {
      if (names(record, what->users.front()))
        found.push_back(record.seq);
      return;
    }
    if (record.time > what->until) {
      next = 0; // All that follow are later, too.
      return;
    }
    if (std::ranges::count(what->users, record.sender) == 0
        || std::holds_alternative<wire::tombstone>(record.body)
        || (!what->file.empty()
            && std::ranges::count(files_in(record), what->file, &file_ref::hash_bytes) == 0))
      return;
    auto change = std::get_if<wire::revision>(&record.body);
    auto is_edit = change != nullptr && change->kind == wire::revision_kind::edit;
    found.push_back(is_edit ? change->target : record.seq);
  }

  /// Moves the cursor behind the page, if nothing of it is left.
  progress go_on(record::job& cursor) {
    if (!found.empty())
      return progress::again();
    cursor.seq = *std::exchange(next, std::nullopt);
    return cursor.seq == 0 ? progress::next_step() : progress::again();
  }
};

void order_wipe(room_state& room, room_log& log, record::wipe what) {
  record::outbox row{room.id, log.next_version(), room.conversation->kind, {}};
  row.wipe = std::move(what);
  row.wiped = {room.id};
  log.put_outbox({std::move(row), {}, 0});
}

void wipes::take(const wipe_order& x) {
  auto number = x.confirms.version ^ x.confirms.conversation.low;
  if (jobs_.runner.join(record::job_kind::wipe, number, x.confirms)
      || jobs_.runner.size() >= limits::wipes_per_room)
    return;
  jobs_.start({.kind = record::job_kind::wipe,
               .number = number,
               .uses_reserve = true,
               .blocked_by = [this, what = x.what] { return blocker(*what); },
               .steps = x.what->ends_chat ? std::vector{end_chat(x)} : steps_of(x.what)},
              x.confirms);
}

std::string_view wipes::blocker(const record::wipe& what) {
  if (room_.is_importing())
    return "the import of the conversation";
  if (needs_upgrade(room_))
    return "the upgrade of the room";
  if (!what.seqs.empty() || what.ends_chat || !needs_index(room_))
    return {};
  jobs_.start(index_room(room_, log_));
  return "the index of the room";
}

std::vector<job_step> wipes::steps_of(const wipe_ptr& what) {
  auto recalls = std::make_shared<walk>(walk{what});
  auto last_step = once("titles and copies", [this, what](job_host&) { finish(*what); });
  if (!what->seqs.empty())
    return {
      {"recall", [this, recalls](step_input in) { return recall_listed(recalls, in.cursor); }},
      last_step};
  auto for_each_row = [this,
                       what](std::string_view name, std::vector<key_range> ranges,
                             void (*use)(room_state&, room_log&, const record::wipe&, const row&)) {
    return for_each_page(name, std::move(ranges), [this, what, use](job_host&, auto& page) {
      for (auto& x : page) {
        use(room_, log_, *what, x);
        log_.flush_if_complete();
      }
    });
  };
  std::vector steps{once("begin", [this, what](job_host&) { begin(*what); })};
  if (what->forget || what->all_words)
    steps.push_back(
      for_each_row("scheduled messages", {keys::scheduled(room_.id)}, forget_in_scheduled));
  steps.push_back(
    {"recall", [this, recalls](step_input in) { return recall_written(recalls, in.cursor); }});
  if (what->forget) {
    auto renames = std::make_shared<walk>(walk{what, true});
    auto [events, letters] = keys::own_events(room_.id);
    steps.insert(
      steps.end(),
      {{"take the name out", [this, renames](step_input in) { return rename(renames, in.cursor); }},
       for_each_row("events of timers", {events, letters}, forget_in_event),
       erase_rows("threads", {keys::followed(room_.id, what->users.front(), UINT64_MAX)})});
  }
  if (what->forget || what->all_words)
    steps.push_back(
      for_each_row("the room's log", {keys::room_log(room_.id, UINT64_MAX)}, forget_in_log));
  steps.push_back(last_step);
  return steps;
}

/// The member is forgotten first, so that nothing is written behind the walk.
void wipes::begin(const record::wipe& what) {
  screens_.follow(what);
  if (what.addressee && !room_.relation.addressee_of(what.users.front()))
    room_.relation.address(contact_relation::side_of(what.users.front(), what.addressee),
                           what.addressee);
  if (what.forget)
    room_.conversation ? forget_member(room_, log_, what.users.front())
                       : forget_asker(room_, log_, what.users.front());
  else if (what.addressee && room_.has_row())
    log_.put_conversation();
}

void wipes::finish(const record::wipe& what) {
  if (what.all_words)
    forget_words(room_, log_, what);
  if (what.forget)
    forget_name_in_notices(room_, log_, what);
  log_.mark_for_purge();
}

/// The deletion confirms the order. After a restart it comes again, and finds the chat deleted.
job_step wipes::end_chat(const wipe_order& x) {
  auto reads = [this, user = x.what->users.front()](const record::job&) {
    return room_.is_direct() && !room_.conversation->deleted && room_.is_forgotten(user)
             ? std::vector{query::of_row(keys::account(room_.other_than(user)))}
             : std::vector<query>{};
  };
  auto run = [this, order = x.confirms](step_input in) {
    auto is_person = [](const row& y) {
      auto other = record::decode<record::account>(y.value.bytes());
      return !other || (other->role == record::role::person && other->closed == 0);
    };
    if (!in.found.empty() && std::ranges::none_of(in.found[0], is_person))
      deletion_.erase_for(order);
    return progress::next_step();
  };
  return {"check for a person", run, reads, true};
}

// -- walks over the records -----------------------------------------------------------------

/// With `until`, a restore has undone the wipe, and later records may have taken its seqs.
progress wipes::recall_listed(const walk_ptr& x, record::job& cursor) {
  if (!room_.conversation)
    return progress::next_step();
  if (x->next)
    return recall_found(*x, cursor);
  auto keep_before = [x](seq_t end) {
    std::ranges::copy_if(x->what->seqs, std::back_inserter(x->found),
                         [end](seq_t seq) { return seq < end; });
    std::ranges::reverse(x->found);
    x->next = 0;
  };
  if (x->what->until == 0) {
    keep_before(UINT64_MAX);
    return recall_found(*x, cursor);
  }
  find_time([this](auto queries, auto then) { reads_.load(std::move(queries), std::move(then)); },
            room_.id, room_.first(), room_.committed_head, x->what->until, keep_before);
  return x->next ? progress::again() : progress::busy();
}

progress wipes::recall_written(const walk_ptr& x, record::job& cursor) {
  if (!room_.conversation)
    return progress::next_step();
  if (x->next)
    return recall_found(*x, cursor);
  if (cursor.seq != 0 || x->what->since == 0)
    return read_page(x, cursor);
  find_time([this](auto queries, auto then) { reads_.load(std::move(queries), std::move(then)); },
            room_.id, room_.first(), room_.committed_head, x->what->since,
            [x](seq_t first) { x->next = first; });
  return x->next ? progress::again() : progress::busy();
}

progress wipes::recall_found(walk& x, record::job& cursor) {
  auto by = on_behalf_of(x.what->by);
  if (room_.is_forgotten(by.user))
    by.name = deleted_name;
  auto last = std::span{x.found}.last(std::min(x.found.size(), limits::recalls_at_once));
  if (!last.empty() && !recall_(by, std::vector<seq_t>{last.rbegin(), last.rend()}))
    return progress::busy();
  cursor.done += last.size();
  x.found.resize(x.found.size() - last.size());
  return x.go_on(cursor);
}

/// A row has several messages, and is written as a whole.
progress wipes::rename(const walk_ptr& x, record::job& cursor) {
  if (!room_.conversation)
    return progress::next_step();
  if (!x->next)
    return read_page(x, cursor);
  if (x->found.empty())
    return x->go_on(cursor);
  if (!x->whole) {
    auto seq = x->found.back();
    reads_.load({{.range = keys::messages(room_.id, seq, seq), .whole = true}},
                [x](const rows& found) { x->whole = found.results[0]; });
    return progress::busy();
  }
  x->found.pop_back();
  ++cursor.done;
  for (auto& row : *x->whole)
    put_without_name(log_, row, x->what->users.front());
  x->whole.reset();
  return x->go_on(cursor);
}

progress wipes::read_page(const walk_ptr& x, record::job& cursor) {
  auto from = std::max(cursor.seq, room_.first());
  if (from > room_.committed_head)
    return progress::next_step();
  if (!involvement::covers(*room_.conversation, from)) {
    read_records(x, from, room_.committed_head);
    return progress::busy();
  }
  std::vector<query> entries;
  for (auto user : x->what->users)
    entries.push_back(involvement::entries_from(room_.id, user, from));
  reads_.load(std::move(entries), [this, x, from](const rows& found) {
    if (auto span = involvement::next_span(found.results, from))
      read_records(x, span->first, span->last);
    else
      x->next = 0;
  });
  return progress::busy();
}

void wipes::read_records(const walk_ptr& x, seq_t first, seq_t last) {
  query page{keys::messages(room_.id, first, last), limits::page_rows, limits::page_bytes};
  reads_.load({page}, [x, last](const rows& found) {
    auto& records = found.results[0];
    x->next = (records.empty() ? last : keys::seq_at_end(records.back().key.bytes())) + 1;
    for (auto& row : records)
      if (auto stored = wire::decode_server(row.value))
        x->look_at(std::get<wire::message>(stored->body));
    std::ranges::reverse(x->found);
  });
}

} // namespace parley::core
