#include "actors/core/room/moderation/wipes.hpp"

#include "actors/core/room/additions/scheduled_messages.hpp"
#include "actors/core/room/moderation/forgetting.hpp"
#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/room/timeline/find_place.hpp"
#include "schema/codec.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/safety.hpp"

#include <algorithm>

namespace parley::core {

void order_wipe(room_state& room, room_log& log, record::wipe what) {
  record::outbox row{room.id, log.next_version(), room.conversation->kind, {}};
  row.wipe = std::move(what);
  row.wiped = {room.id};
  log.put_outbox({std::move(row), {}, 0});
}

wipes::wipes(room_state& room, room_log& log, lookups& reads, recall some)
    : room_(room), log_(log), reads_(reads), recall_(std::move(some)) {
  // nop
}

void wipes::take(const wipe_order& x) {
  auto same = [&x](const std::unique_ptr<walk>& y) {
    auto& known = y->order.confirms;
    return known.conversation == x.confirms.conversation && known.version == x.confirms.version;
  };
  if (walks_.size() < limits::wipes_per_room && std::ranges::none_of(walks_, same))
    walks_.push_back(std::make_unique<walk>(walk{x}));
}

bool wipes::step() {
  if (reads_.hold_up())
    return false;
  auto& x = *walks_.front();
  if (x.is == stage::recalling && !x.found.empty())
    return recall_next(x);
  if (x.is == stage::renaming && !x.found.empty())
    return rename_next(x);
  if (x.is == stage::ending)
    return finish(x);
  if (std::exchange(has_read_, false))
    return true;
  if (!log_.is_settled())
    return false;
  if (x.is == stage::beginning) {
    begin(x);
  } else if (x.next != 0) {
    read_page(x);
  } else if (x.is == stage::recalling && x.order.what->forget) {
    x.is = stage::renaming;
    x.next = room_.first();
  } else if (x.is == stage::renaming) {
    erase_followers(x);
  } else {
    x.is = stage::ending;
  }
  return !reads_.hold_up();
}

void wipes::begin(walk& x) {
  auto& what = *x.order.what;
  x.is = room_.conversation ? stage::recalling : stage::ending;
  x.found.assign(what.seqs.rbegin(), what.seqs.rend());
  if (what.addressee && !room_.relation.addressee_of(what.users.front()))
    room_.relation.address(contact_relation::side_of(what.users.front(), what.addressee),
                           what.addressee);
  if (!room_.conversation && what.forget)
    forget_asker(room_, log_, what.users.front());
  if (!room_.conversation || !what.seqs.empty())
    return;
  if (what.forget) // First, so that nothing is written behind the walk.
    forget_member(room_, log_, what.users.front());
  if (what.forget || what.all_words)
    erase_timers_of(room_, log_, reads_, what);
  auto read = [this](auto queries, auto then) { reads_.load(std::move(queries), std::move(then)); };
  find_time(read, room_.id, room_.first(), room_.committed_head, what.since,
            [&x](seq_t first) { x.next = first; });
}

void wipes::read_page(walk& x) {
  query page{keys::messages(room_.id, std::max(x.next, room_.first()), room_.committed_head),
             limits::page_rows, limits::page_bytes};
  reads_.load({page}, [this, &x](const rows& found) {
    x.next = 0;
    for (auto& row : found.results[0]) {
      x.next = keys::seq_at_end(row.key.bytes()) + 1;
      if (auto stored = wire::decode_server(row.value))
        look_at(x, std::get<wire::message>(stored->body));
    }
    std::ranges::reverse(x.found);
    has_read_ = x.found.empty();
  });
}

void wipes::look_at(walk& x, const wire::message& record) const {
  auto& what = *x.order.what;
  if (x.is == stage::renaming) {
    if (names(record, what.users.front()))
      x.found.push_back(record.seq);
    return;
  }
  if (record.time > what.until)
    x.next = 0; // All that follow are later, too.
  if (record.time > what.until || std::ranges::count(what.users, record.sender) == 0
      || std::holds_alternative<wire::tombstone>(record.body))
    return;
  if (!what.file.empty()
      && std::ranges::count(files_in(record), what.file, &file_ref::hash_bytes) == 0)
    return;
  auto change = std::get_if<wire::revision>(&record.body);
  auto is_edit = change != nullptr && change->kind == wire::revision_kind::edit;
  x.found.push_back(is_edit ? change->target : record.seq);
}

bool wipes::recall_next(walk& x) {
  auto by = on_behalf_of(x.order.what->by);
  if (room_.is_forgotten(by.user))
    by.name = deleted_name;
  auto last = std::span{x.found}.last(std::min(x.found.size(), limits::recalls_at_once));
  auto done = recall_(by, std::vector<seq_t>{last.rbegin(), last.rend()});
  if (done)
    x.found.resize(x.found.size() - last.size());
  return done;
}

/// A row has several messages, and is written as a whole.
bool wipes::rename_next(walk& x) {
  if (!std::exchange(has_read_, false)) {
    auto seq = x.found.back();
    if (log_.is_settled())
      reads_.load({{.range = keys::messages(room_.id, seq, seq), .whole = true}},
                  [this, &x](const rows& found) {
                    x.renamed = found.results[0];
                    has_read_ = true;
                  });
    return false;
  }
  x.found.pop_back();
  for (auto& row : std::exchange(x.renamed, {}))
    put_without_name(log_, row, x.order.what->users.front());
  return true;
}

/// Erases a page of the user's parts in threads. The walk ends when none is left.
void wipes::erase_followers(walk& x) {
  query page{keys::followed(room_.id, x.order.what->users.front(), UINT64_MAX), limits::page_rows};
  reads_.load({page}, [this, &x](const rows& found) {
    for (auto& row : found.results[0])
      log_.rows().erase(row.key);
    if (found.results[0].size() < limits::page_rows)
      x.is = stage::ending;
  });
}

/// The log of a room is bounded, and so is read at once.
bool wipes::finish(walk& x) {
  if (x.order.what->forget && room_.conversation) {
    if (!std::exchange(has_read_, false)) {
      if (log_.is_settled())
        reads_.load({{keys::room_log(room_.id, UINT64_MAX)}}, [this, &x](const rows& found) {
          x.renamed = found.results[0];
          has_read_ = true;
        });
      return false;
    }
    for (auto& row : x.renamed)
      put_without_name(log_, row, x.order.what->users.front());
  }
  if (x.order.what->all_words)
    forget_words(room_, log_, *x.order.what);
  if (x.order.what->forget)
    forget_name_in_notices(room_, log_, *x.order.what);
  log_.mark_for_purge();
  log_.building().confirmed.push_back(x.order.confirms);
  walks_.erase(walks_.begin());
  return true;
}

} // namespace parley::core
