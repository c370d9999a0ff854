#include "actors/storage/archiver.hpp"

#include "actors/directory.hpp"
#include "actors/log.hpp"
#include "persistence/backup/node/backup_places.hpp"
#include "persistence/backup/node/backup_record.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "schema/limits/disk.hpp"

#include <algorithm>
#include <utility>

namespace parley {

void archiver_state::begin(const make_backup& x) {
  auto now = now_of(self);
  if (auto noted = note_backup_place(source.data_dir, x.directory); !noted.ok())
    log::warn("event=backup-not-noted text={}", noted.text);
  writer_.emplace(source, backup_order{x.directory, x.keep, x.allow_missing_files, x.by}, now.wall);
  rate_ = x.rate;
  began_at_ = next_at_ = now.steady;
  self->send(self, tick{});
}

void archiver_state::go_on() {
  auto began = now_of(self).steady;
  auto before = writer_->progress().copied;
  status result;
  auto ended = board->is_cancelled() ? writer_->cancel(result) : writer_->step(result);
  auto now = now_of(self).steady;
  show(now, ended, result);
  if (ended)
    return writer_.reset();
  if (writer_->waits())
    next_at_ = now + limits::backup_looks_every;
  if (rate_ != 0) {
    auto copied = writer_->progress().copied - before;
    next_at_ = std::max(next_at_, began) + std::chrono::microseconds{copied * 1'000'000 / rate_};
  }
  if (next_at_ > now)
    self->delayed_send(self, next_at_ - now, tick{});
  else
    self->send(self, tick{});
}

/// The pause keeps a disk that stays full from being rewritten all the time.
void archiver_state::shrink_store() {
  auto began = now_of(self).steady;
  if (began < shrink_at_) {
    if (!std::exchange(waits_to_shrink_, true))
      self->delayed_send(self, shrink_at_ - began, merge_files{true});
    return;
  }
  waits_to_shrink_ = false;
  auto done = shrink(*source.rows);
  auto ended = now_of(self).steady;
  shrink_at_ = ended
               + std::max<std::chrono::microseconds>((ended - began) * limits::shrink_pause_factor,
                                                     limits::shrink_pause_min);
  if (!done.ok())
    log::error("event=files-not-merged text={}", done.text);
}

void archiver_state::merge() const {
  auto began = now_of(self).steady;
  auto done = compact(*source.rows);
  board->failed_compactions += done.ok() ? 0 : 1;
  --board->compactions;
  auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now_of(self).steady - began);
  if (done.ok())
    log::info("event=files-merged ms={}", ms.count());
  else
    log::error("event=files-not-merged text={}", done.text);
}

void archiver_state::show(std::chrono::microseconds now, bool ended, const status& result) {
  using state = admin::backup_status::state;
  auto& so_far = writer_->progress();
  auto took = std::chrono::duration_cast<std::chrono::milliseconds>(now - began_at_).count();
  board->write([&](admin::backup_status& x) {
    x.number = so_far.number;
    x.bytes = so_far.bytes;
    x.done = so_far.done;
    x.copied = so_far.copied;
    x.missing_files = so_far.missing;
    x.milliseconds = static_cast<uint64_t>(took);
    if (ended)
      x.is = result.ok() ? state::made : state::failed;
    x.text = result.text;
  });
  if (ended && result.ok())
    if (auto noted = note_backup(source.data_dir, now_of(self).wall); !noted.ok())
      log::warn("event=backup-not-noted text={}", noted.text);
  if (ended && result.ok())
    log::info("event=backup-made number={} bytes={} copied={} damaged={} missing={} ms={}",
              so_far.number, so_far.bytes, so_far.copied, so_far.damaged, so_far.missing, took);
  else if (ended)
    log::error("event=backup-failed text={}", result.text);
}

archiver_actor::behavior_type archiver(self_of<archiver_actor, archiver_state> self,
                                       backup_source source, std::shared_ptr<backup_board> board) {
  self->state.source = std::move(source);
  self->state.board = std::move(board);
  return {
    [self](const make_backup& x) { self->state.begin(x); },
    [self](merge_files x) { x.one_by_one ? self->state.shrink_store() : self->state.merge(); },
    [self](tick) { self->state.go_on(); },
  };
}

} // namespace parley
