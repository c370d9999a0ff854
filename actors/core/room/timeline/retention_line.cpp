#include "actors/core/room/timeline/retention_line.hpp"

#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/timeline/retention.hpp"
#include "schema/codec.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rooms.hpp"

#include <algorithm>
#include <map>

namespace parley::core {

retention_line::retention_line(room_state& room, room_log& log, lookups& reads, push_notes& notes)
    : room_(room), log_(log), reads_(reads), notes_(notes) {
  // nop
}

void retention_line::go_on() {
  expect_next();
  reclaim();
}

// -- what is out of view ------------------------------------------------------------------

wire::retention retention_line::keeps() const {
  if (room_.is_vacant() || room_.is_importing())
    return {}; // Broadcasts or batches may be on their way.
  return stricter(room_.conversation->keep, room_.rules.keep);
}

row_reader retention_line::reader() {
  return
    [this](auto queries, auto then) { reads_.look_ahead(std::move(queries), std::move(then)); };
}

void retention_line::look() {
  look_at_ = never;
  if (looking_)
    return;
  if (room_.conversation
      && is_to_delete(*room_.conversation, room_.rules.keep.dissolved, room_.now.earliest()))
    return expire_before(room_.committed_head + 1);
  auto keep = keeps();
  if (!room_.conversation || !is_too_long(*room_.conversation, room_.committed_ordinal, keep))
    return look_for_aged(room_.first());
  looking_ = true;
  auto gone = room_.committed_ordinal - keep.messages;
  find_place(
    reader(), room_.id, room_.first(), room_.committed_head,
    [gone](const wire::message& x) { return x.ordinal > gone; },
    [this, gone](seq_t found) {
      looking_ = false;
      room_.conversation->gone = gone;
      look_for_aged(found);
    });
}

/// From there on: everything before has expired as it is.
void retention_line::look_for_aged(seq_t from) {
  auto keep = keeps();
  auto oldest = room_.conversation ? oldest_of(*room_.conversation) : 0;
  if (!is_over(oldest, keep, room_.now.earliest()))
    return expire_before(from);
  looking_ = true;
  auto read = reader();
  auto since = room_.now.earliest() - life_of(keep);
  find_time(read, room_.id, from, room_.committed_head, since, [this, read](seq_t found) {
    read({{keys::messages(room_.id, found, found)}}, [this, found](const rows& at) {
      looking_ = false;
      auto stored =
        at.results[0].empty() ? std::nullopt : wire::decode_server(at.results[0][0].value);
      if (stored)
        expire_before(found, std::get<wire::message>(stored->body).time);
      else // None is left, or the next one is on its way to disk.
        expire_before(found, found > room_.head ? nothing_left : 0);
    });
  });
}

/// The message at `seq` is the oldest that is kept, and not from before `time`.
void retention_line::expire_before(seq_t seq, time_us time) {
  looked_ = true;
  auto& conversation = room_.conversation;
  if (conversation && (seq > room_.first() || time > conversation->first_time)) {
    auto deletes = seq > room_.first();
    if (deletes)
      conversation->first = seq;
    conversation->first_time = std::max(conversation->first_time, time);
    log_.append_apart([this, deletes] {
      if (deletes) {
        room_.members.note_droppable_change(log_.rows());
        log_.note_row_change();
      }
      log_.put_conversation();
      log_.rows().frees = true;
    });
  }
  go_on();
}

/// When something may expire.
void retention_line::expect_next() {
  constexpr std::chrono::microseconds soon = limits::retention_every;
  constexpr std::chrono::microseconds often = limits::wall_looked_at_every;
  auto keep = keeps();
  if (looking_)
    return;
  if (room_.conversation && is_too_long(*room_.conversation, room_.committed_ordinal, keep))
    look_at_ = std::min(look_at_, room_.now.steady + soon);
  if (room_.conversation && room_.conversation->dissolved && room_.rules.keep.dissolved != 0
      && !room_.conversation->deleted && room_.first() <= room_.head)
    look_at_ = std::min(look_at_, room_.now.steady + often);
  auto ages = keep.seconds != 0 && oldest_of(*room_.conversation) != nothing_left;
  if (ages && look_at_ == never) {
    std::chrono::microseconds due{oldest_of(*room_.conversation) + life_of(keep)
                                  - room_.now.earliest()};
    look_at_ = room_.now.steady + std::clamp(due, soon, often);
  }
}

// -- what leaves the disk -------------------------------------------------------------------

bool retention_line::owes_reclaiming() const noexcept {
  return std::max<seq_t>(reclaimed_, 1) < room_.first();
}

/// The next page, unless the disk is busy with earlier ones. A read would miss messages that a
/// deletion has taken out of view before they are durable.
void retention_line::reclaim() {
  if (reclaiming_ || !owes_reclaiming() || room_.failed() || log_.is_busy()
      || room_.first() > room_.committed_head + 1)
    return;
  reclaiming_ = true;
  auto from = std::max<seq_t>(reclaimed_, 1);
  auto last = room_.first() - 1;
  std::vector<query> page{
    {keys::messages(room_.id, from, last), limits::page_rows, limits::page_bytes}};
  if (!room_.tenant.empty())
    page.push_back({keys::revised(room_.id, from, last), limits::page_rows});
  reads_.look_up(std::move(page), [this, first = room_.first()](const rows& found) {
    if (first == room_.first() || !found.results[0].empty())
      return reclaim_page(found);
    reclaiming_ = false; // The read has not covered what has expired meanwhile.
    reclaim();
  });
}

void retention_line::reclaim_page(const rows& found) {
  reclaiming_ = false;
  auto upto = room_.first();
  std::map<user_id, std::vector<record::named_file>> files;
  for (auto& row : found.results[0]) {
    upto = keys::seq_at_end(row.key.bytes()) + 1;
    if (auto stored = wire::decode_server(row.value)) {
      auto& message = std::get<wire::message>(stored->body);
      note_files(message, files[message.sender]);
    }
  }
  reclaimed_ = upto;
  log_.append_apart([this, &files, &found, upto] {
    for (auto& row : found.results[0])
      log_.note_size(keys::seq_at_end(row.key.bytes()), row.value.size_bytes(), 0);
    for (auto& row : found.results.size() > 1 ? found.results[1] : std::vector<parley::row>{})
      if (auto state = record::decode<record::revised>(row.value.bytes());
          state && keys::seq_at_end(row.key.bytes()) < upto)
        std::ignore = log_.meter_beside(state->metered, 0);
    for (auto& [keeper, named] : files) {
      auto last = named.empty() ? 0 : named.back().seq;
      put_namings(room_, log_, keeper, last | keys::outbox_of_age, std::move(named));
    }
    notes_.on_deleted(found.results[0]);
    log_.rows().put(keys::reclaimed(room_.id), record::encode(record::counter{upto}));
    log_.rows().frees = true;
  });
  reclaim();
}

} // namespace parley::core
