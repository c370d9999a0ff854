#include "actors/storage/journal.hpp"

#include "actors/actor_info.hpp"
#include "actors/carry.hpp"
#include "actors/threads/held_wakeups.hpp"
#include "actors/threads/stalls.hpp"
#include "actors/trace.hpp"
#include "persistence/backup/changed_keys.hpp"
#include "schema/assertion.hpp"
#include "schema/limits/engine.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <utility>

namespace parley {

void journal_state::add(append& x) {
  auto sender = caf::actor_cast<writer_actor>(self->current_sender());
  if (x.epoch != epoch || is_refused(x.writer)) {
    if (sender && !x.lazy)
      self->send(sender, committed{x.number - 1, ec::retry});
    return;
  }
  auto writes = !x.what.empty();
  if (!writes && !writers_.contains(x.writer)) {
    if (sender && !x.lazy)
      self->send(sender, committed{x.number, ec::none});
    return;
  }
  if (x.lazy)
    flush_late();
  else
    flush_soon(x.sent_at);
  auto frees = x.what.frees;
  if (frees || dir->journal_gauges.disk_is_full.load(std::memory_order_relaxed))
    expires_rows_ =
      expires_rows_ || std::ranges::any_of(x.what.rows, keys::is_reclaimed, &row::key);
  if (frees)
    freeing_.emplace_back(x.writer, batch_.size());
  batch_bytes_ += x.what.bytes;
  (x.behind ? behind_ : batch_).push_back(std::move(x.what));
  auto& progress = writers_[x.writer];
  PARLEY_ASSERT(x.number > progress.upto); // One answer confirms all earlier appends.
  if (!x.lazy)
    progress.who = std::move(sender);
  progress.upto = x.number;
  progress.droppable = progress.droppable && (x.droppable || !writes);
  progress.needs_room = progress.needs_room || (writes && !x.droppable && !frees);
  if (batch_bytes_ >= limits::journal_batch_bytes)
    flush();
}

/// The message to itself comes behind all appends that have arrived.
void journal_state::flush_soon(std::chrono::microseconds sent_at) {
  if (!awaited_ || oldest_.count() == 0) // A replica's own rows have no time.
    oldest_ = sent_at;
  awaited_ = true;
  if (!std::exchange(flush_is_queued_, true))
    self->send(self, caf::unit);
}

/// Timers leave the batch to a flush that is queued. Each further flush in the mailbox would split
/// the waiting appends, and add one sync to their latency.
void journal_state::on_flush_request() {
  if (self->current_sender() == self->ctrl())
    flush_is_queued_ = false;
  if (!flush_is_queued_)
    flush();
}

void journal_state::flush_late() {
  if (!idle())
    return;
  auto now = steady_now_of(self);
  if (now < flushes_at_)
    return;
  flushes_at_ = now + limits::lazy_append_waits;
  caf::delayed_anon_send(journal_actor{self}, limits::lazy_append_waits, caf::unit);
}

bool journal_state::idle() const noexcept {
  return batch_.empty() && behind_.empty();
}

void journal_state::flush() {
  if (idle()) {
    if (dir->last_write != ec::none)
      note(disk->write({}, space));
    return;
  }
  auto begun = steady_now_of(self);
  if (std::exchange(awaited_, false) && oldest_.count() != 0)
    dir->meters.took(stage::journal, begun - oldest_);
  dir->journal_gauges.begin_write(begun);
  auto done = behind_.empty() ? status{} : write_behind();
  if (done.ok() && !batch_.empty())
    done = write(batch_, space);
  if (done.code == ec::storage_full)
    write_what_frees();
  if (std::exchange(expires_rows_, false))
    dir->journal_gauges.has_expired_rows = true;
  if (!done.ok())
    log::error("event=write-refused code={} appends={} text={}", name_of(done.code),
               batch_.size() + behind_.size(), done.text);
  auto took = steady_now_of(self) - begun;
  dir->journal_gauges.end_write(took);
  dir->meters.took(stage::sync, took);
  if (is_stall({}, took)) [[unlikely]] {
    auto ended = step_clock::now();
    record_stall({.what = core::stall::kind::sync, .actor = name, .work = "write"}, ended - took,
                 ended);
  }
  dir->meters.add(counted::batches);
  dir->meters.add(counted::appends, batch_.size() + behind_.size());
  note(done);
  answer(done.code);
  batch_.clear();
  behind_.clear();
  freeing_.clear();
  batch_bytes_ = 0;
  writers_.clear();
}

status journal_state::write_behind() const {
  changed_keys::write_scope tracked{dir->changed_rows.get(), behind_};
  return disk->write_behind(behind_);
}

/// In a cluster the replicas fill the backlog, when a majority has an entry.
status journal_state::write(std::span<const effect> batch, store::space from) const {
  changed_keys::write_scope tracked{dir->changed_rows.get(), batch};
  return dir->replicas.empty() ? dir->backlog->write(*disk, batch, from) : disk->write(batch, from);
}

/// A writer that is refused for another append of the batch writes nothing.
void journal_state::write_what_frees() {
  std::erase_if(freeing_, [this](const auto& x) { return writers_[x.first].needs_room; });
  std::vector<effect> batch;
  batch.reserve(freeing_.size());
  for (auto [writer, index] : freeing_)
    batch.push_back(std::move(batch_[index]));
  if (!batch.empty() && write(batch, store::space::reserve).ok())
    for (auto [writer, index] : freeing_)
      writers_[writer].droppable = true;
}

void journal_state::note(const status& done) {
  if (dir->last_write.exchange(done.code) != ec::none && done.ok())
    log::info("event=writes-again");
}

void journal_state::answer(ec code) {
  held_wakeups until_all_are_answered;
  auto traced = is_traced();
  for (auto& [id, progress] : writers_) {
    auto refused = code != ec::none && !progress.droppable;
    auto result = refused ? committed{0, code} : committed{progress.upto, ec::none};
    if (refused)
      refuse(id);
    if (traced)
      trace_committed("journal", id, result);
    if (progress.who)
      self->send(progress.who, result);
  }
}

void journal_state::refuse_from_now_on(writer_id writer) {
  flush();
  refuse(writer);
}

/// What such a writer has sent before it knows is here long before it is forgotten.
void journal_state::refuse(writer_id writer) {
  auto now = steady_now_of(self);
  if (now >= period_ends_at_) {
    refused_before_ = std::exchange(refused_, {});
    period_ends_at_ = now + limits::refused_writers_kept;
  }
  refused_.insert(writer);
}

bool journal_state::is_refused(writer_id writer) const {
  return refused_.contains(writer) || refused_before_.contains(writer);
}

facts journal_state::describe() const {
  return {{"epoch", epoch},
          {"appends-in-batch", batch_.size() + behind_.size()},
          {"batch-size", fact::bytes{batch_bytes_}},
          {"writers-in-batch", writers_.size()},
          {"writers-refused", refused_.size() + refused_before_.size()},
          {"last-write", name_of(dir->last_write.load())},
          {"disk-has-room", disk->has_space()}};
}

unsigned journal_watch::look(const journal_actor& x) {
  auto seen = activity_of(x);
  auto moved = seen->handled() != std::exchange(handled_, seen->handled()) || seen->waiting() == 0;
  still_ = moved ? 0 : still_ + 1;
  caf::anon_send(x, caf::unit); // So that something waits if it hangs.
  return still_;
}

/// For lazy appends, journal_watch wakes the thread after a second at the latest. All appends that
/// may wait share one timer, whose empty append only wakes it.
void send_deferred_append(caf::local_actor* sender, directory& dir, append&& what) {
  auto& to = dir.journals[what.group.value];
  auto receiver = caf::actor_cast<caf::abstract_actor*>(to);
  if (receiver == nullptr)
    return;
  auto is_lazy = what.lazy;
  auto letter = caf::make_mailbox_element(is_lazy ? nullptr : sender->ctrl(),
                                          caf::make_message_id(), {}, std::move(what));
  if (!receiver->getf(caf::abstract_actor::is_detached_flag)) // A replica.
    return receiver->enqueue(std::move(letter), nullptr);
  static_cast<self_of<journal_actor, journal_state>>(receiver)->enqueue_deferred(std::move(letter));
  if (is_lazy)
    return;
  auto& wakes_at = dir.journal_gauges.wakes_at;
  if (auto now = steady_now_of(sender); now >= wakes_at.load()) {
    wakes_at = now + limits::shared_sync_wait;
    caf::delayed_anon_send(to, limits::shared_sync_wait,
                           append{.group = {}, .writer = {}, .what = {}, .lazy = true});
  }
}

journal_actor::behavior_type journal(self_of<journal_actor, journal_state> self, directory_ptr dir,
                                     std::shared_ptr<store> disk, uint64_t epoch,
                                     store::space space) {
  self->state.dir = std::move(dir);
  self->state.disk = std::move(disk);
  self->state.epoch = epoch;
  self->state.space = space;
  return take_letters(
    self, [](auto self, append& x) { self->state.add(x); },
    [](auto self, const fence& x) {
      self->state.refuse_from_now_on(x.writer);
      if (auto asker = caf::actor_cast<shard_actor>(self->current_sender()))
        self->send(asker, fenced{x.writer});
    },
    [](auto self, caf::unit_t) { self->state.on_flush_request(); },
    [](auto self, const command& x) {
      answer_query(self, outcome{x.ticket, ec::none, self->state.describe()});
    });
}

} // namespace parley
