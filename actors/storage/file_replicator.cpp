#include "actors/storage/file_replicator.hpp"

#include "actors/carry.hpp"
#include "actors/log.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/engine.hpp"

#include <caf/send.hpp>

namespace parley {

namespace {

/// The times of files are those of the file system, so skipped time does not count.
template <class Self>
moment time_for_files(Self* self, directory& dir) {
  return now_of(self, dir, 0);
}

} // namespace

void file_replicator_state::start(std::shared_ptr<file_store> files,
                                  std::shared_ptr<const store> rows,
                                  std::shared_ptr<file_bucket> bucket, directory_ptr dir) {
  files_ = std::move(files);
  bucket_ = std::move(bucket);
  rows_ = std::move(rows);
  dir_ = std::move(dir);
  auto alone = dir_->replicas.empty();
  core::file_places places;
  places.self = dir_->self;
  places.alone = alone;
  places.holds = [this, alone](shard_id x) { return alone || dir_->groups[x.value].held; };
  places.awaits = [this, alone](shard_id x) { return !alone && dir_->groups[x.value].awaited; };
  places.leader = [this, alone](shard_id x) {
    return alone ? dir_->self : node_id{dir_->groups[x.value].leader};
  };
  places.copies = [this](shard_id x) { return std::max<size_t>(dir_->file_copies[x.value], 1); };
  places.others = [this] {
    std::vector<node_id> nodes;
    for (auto& [node, peer] : dir_->peers.all())
      nodes.push_back(node);
    return nodes;
  };
  places.state_of = [this](node_id x) {
    auto around = dir_->file_board.around();
    return around.up.contains(x)     ? core::source_state::up
           : around.gone.contains(x) ? core::source_state::gone
                                     : core::source_state::away;
  };
  places.voters = [this](shard_id x) { return dir_->file_board.voters(x); };
  places.moving = [this] { return dir_->file_board.around().moving; };
  places.recount = [this] { return dir_->file_board.recount(); };
  places.refuses_uploads = [this] { return dir_->troubles.refuses_uploads(); };
  core_.emplace(*files_, *rows_, std::move(places), dir_->files);
  if (bucket_)
    start_threads();
  self->send(self, tick{});
}

void file_replicator_state::start_threads() {
  auto own_standing = [dir = dir_] {
    return dir->settings_known().ok() ? dir->standing() : std::nullopt;
  };
  auto is_taking_over = [dir = dir_] { return dir->operations().takeover.is_under_way(); };
  core::bucket_work work{*bucket_, *files_, *rows_, own_standing, is_taking_over};
  auto run = [work, to = file_replicator_actor{self}](bucket_job x) {
    work.run(x);
    caf::anon_send(to, std::move(x));
  };
  for_clients_.emplace(limits::bucket_threads, run);
  in_background_.emplace(limits::bucket_background_threads, run);
}

void file_replicator_state::work(bucket_job& ended) {
  if (!ended.result.ok()) {
    ++bucket_failures_;
    log::error("event=bucket-failed text={}", ended.result.text);
  }
  core::file_replicator_actions out;
  core_->step(std::move(ended), time_for_files(self, *dir_), out);
  carry_out(std::move(out));
}

void file_replicator_state::work(file_job& x) {
  core::file_replicator_actions out;
  core_->step(std::move(x), time_for_files(self, *dir_), out);
  carry_out(std::move(out));
}

void file_replicator_state::hear(const peer_message& x) {
  auto message = decode_file_message(x.what.bytes.bytes());
  if (!message || x.what.group.value >= shard_count)
    return;
  core::file_replicator_actions out;
  core_->hear(x.from, *message, {x.what.group.value}, time_for_files(self, *dir_), out);
  carry_out(std::move(out));
}

void file_replicator_state::erase(const command& x) {
  core::file_replicator_actions out;
  auto& file = std::get<erase_file>(*x.what);
  auto done = !file.unkept        ? core_->erase(file.hash, out)
              : file.hash.empty() ? core_->erase_uploads_of_deleted_users(out)
                                  : core_->erase_unkept(file.hash, out);
  carry_out(std::move(out));
  caf::anon_send(dir_->purger, outcome{x.ticket, done.code, {{"text", done.text}}});
}

void file_replicator_state::tick_now() {
  core::file_replicator_actions out;
  auto now = time_for_files(self, *dir_);
  if (std::exchange(clock_leaps_, now.leap != 0) != clock_leaps_)
    log_clock(now);
  core_->tick(now, out);
  carry_out(std::move(out));
  self->delayed_send(self, core_->pace(), tick{});
}

void file_replicator_state::log_clock(moment now) {
  if (clock_leaps_)
    log::warn(
      "event=clock-leapt seconds={} text=\"nothing ends by it before it stood so for {} s\"",
      now.leap / 1'000'000, std::chrono::seconds{limits::leap_stands}.count());
  else
    log::info("event=clock-believed");
}

void file_replicator_state::check_some() {
  checking_ = false;
  core::file_replicator_actions out;
  core_->check_some(time_for_files(self, *dir_), out);
  carry_out(std::move(out));
}

void file_replicator_state::carry_out(core::file_replicator_actions&& out) {
  for (auto& text : out.damaged)
    log::error("event=file-damaged text={}", text);
  for (auto& hash : out.mended)
    log::info("event=file-mended file={}", to_hex(hash));
  for (auto& x : out.lost)
    log::error("event=file-lost file={} shard={}", to_hex(x.file.hash_bytes()), x.shard.value);
  auto& census = core_->census();
  dir_->file_board.set({census.report(), census.recount_ended(), census.recount_clean(),
                        core_->files_to_move(), bucket_failures_, core_->lost_in_bucket()});
  for (auto& x : out.bucket_jobs)
    (x.is_background() ? in_background_ : for_clients_)->add(std::move(x));
  for (auto& [to, message] : out.messages)
    if (auto peer = dir_->peers.find(to))
      caf::anon_send(peer, std::move(message));
  actions rest;
  rest.parcels = std::move(out.parcels);
  rest.inboxes = std::move(out.inboxes);
  rest.outcomes = std::move(out.outcomes);
  carry(self, *dir_, {}, std::move(rest));
  if (core_->has_to_check() && !std::exchange(checking_, true))
    self->send(self, caf::unit); // Behind what else has arrived.
}

file_replicator_actor::behavior_type
file_replicator(self_of<file_replicator_actor, file_replicator_state> self,
                std::shared_ptr<file_store> files, std::shared_ptr<const store> rows,
                std::shared_ptr<file_bucket> bucket, directory_ptr dir) {
  self->state.start(std::move(files), std::move(rows), std::move(bucket), std::move(dir));
  return {
    [self](file_job& x) { self->state.work(x); },
    [self](bucket_job& x) { self->state.work(x); },
    [self](const peer_message& x) { self->state.hear(x); },
    [self](const command& x) { self->state.erase(x); },
    [self](tick) { self->state.tick_now(); },
    [self](caf::unit_t) { self->state.check_some(); },
  };
}

} // namespace parley
