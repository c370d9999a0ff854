#include "node/secrets/file_rekeyer.hpp"

#include "actors/log.hpp"
#include "node/secrets/watched_keys.hpp"
#include "persistence/objects/pause.hpp"
#include "schema/limits/secrets.hpp"

#include <utility>

namespace parley {

std::string file_rekeyer::progress::need() const {
  if (ended)
    return {};
  return "the files of " + std::to_string(shards.count()) + " of " + std::to_string(shard_count)
         + " shards have the first key" + (failure.empty() ? "" : ": " + failure);
}

file_rekeyer::file_rekeyer(std::shared_ptr<file_bucket> bucket, shared_keys keys,
                           std::shared_ptr<const store> disk, directory_ptr dir)
    : bucket_(std::move(bucket)), keys_(std::move(keys)), disk_(std::move(disk)),
      dir_(std::move(dir)), thread_([this](const std::stop_token& stop) {
        while (pause_for(limits::keys_read_every, stop))
          look(stop);
      }) {
  // nop
}

/// OWNER moves last, so all has moved if the only key opens it.
file_rekeyer::progress file_rekeyer::now() const {
  auto keys = keys_.get();
  if (keys.size() == 1 && bucket_->owner().is_admitted())
    return {shard_set{}.set(), true};
  std::lock_guard lock{mutex_};
  return keys == begun_with_ ? progress_ : progress{};
}

void file_rekeyer::look(const std::stop_token& stop) {
  if (auto keys = keys_.get(); keys != begun_with_) {
    std::lock_guard lock{mutex_};
    begun_with_ = std::move(keys);
    progress_ = {};
    resume_at_ = {};
    due_ = {};
  }
  auto by = dir_->standing();
  if (begun_with_.size() < 2 || !by || !dir_->settings_known().ok() || clock::now() < resume_at_)
    return;
  auto others = keys_of_peers(dir_->peers, "--files-key");
  if (!others.all_write_with(key_name(begun_with_.front())))
    return;
  for (std::lock_guard lock{mutex_}; auto& [node, x] : others.heard)
    progress_.shards |= x.rekeyed;
  auto done = rekey(*by, stop);
  if (!done.ok())
    resume_at_ = clock::now() + limits::files_rekeyed_again_after;
  std::lock_guard lock{mutex_};
  if (std::exchange(progress_.failure, done.text) != done.text && !done.ok()
      && !stop.stop_requested())
    log::warn("event=files-not-rekeyed text={}", done.text);
}

status file_rekeyer::rekey(const standing& by, const std::stop_token& stop) {
  status done;
  for (uint8_t i = 0; i < shard_count; ++i) {
    auto may_go_on = [this, &stop, i] {
      return !stop.stop_requested() && dir_->is_leader_of({i}) && keys_.get() == begun_with_;
    };
    if (clock::now() < due_[i] || !may_go_on())
      continue;
    if (auto owns = check_owner(by); !owns.ok())
      return owns;
    if (auto moved = bucket_->rekey({i}, *disk_, by, wall_clock(), may_go_on); !moved.ok()) {
      done = may_go_on() ? moved : done;
      continue;
    }
    due_[i] = clock::now() + limits::files_rekeyed_every;
    std::lock_guard lock{mutex_};
    progress_.shards.set(i);
  }
  if (!done.ok() || !progress_.shards.all() || progress_.ended || keys_.get() != begun_with_)
    return done;
  if (done = check_owner(by); done.ok())
    done = bucket_->owner().rekey();
  if (done.ok())
    log::info("event=files-rekeyed key={}", in_hex(key_name(begun_with_.front())));
  std::lock_guard lock{mutex_};
  progress_.ended = done.ok();
  return done;
}

status file_rekeyer::check_owner(const standing& by) const {
  auto rights = bucket_rights::guest;
  auto admitted = bucket_->owner().admit(by, rights);
  if (admitted.ok() && rights == bucket_rights::guest)
    return {
      ec::conflict,
      "another incarnation owns the bucket; if this one replaces it, run parleyctl backup take-over"};
  return admitted;
}

} // namespace parley
