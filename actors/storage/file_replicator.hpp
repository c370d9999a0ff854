#pragma once

#include "actors/core/files/bucket_work.hpp"
#include "actors/core/files/file_replicator.hpp"
#include "actors/directory.hpp"
#include "actors/storage/bucket_threads.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <memory>
#include <optional>

namespace parley {

/// The files of this node: core::file_replicator decides and does, in a thread that may
/// wait for the disk; this carries.
///
/// Lifecycle: detached, one per node. What it knows besides the disk is who waits; with
/// it they would get no answer and ask again. Its mailbox is bounded by what sessions
/// may ask of pieces (limits::node_piece_bytes), here and on other nodes. With a bucket it has
/// threads that wait for that, and end with it.
struct file_replicator_state {
  static constexpr const char* name = "file_replicator";

  explicit file_replicator_state(file_replicator_actor::pointer self) : self(self) {
    // nop
  }

  void start(std::shared_ptr<file_store> files, std::shared_ptr<const store> rows,
             std::shared_ptr<file_bucket> bucket, directory_ptr dir);
  void work(file_job& x);
  void work(bucket_job& ended);
  void hear(const peer_message& x);
  void erase(const command& x);
  void tick_now();
  void check_some();

  file_replicator_actor::pointer self;

private:
  void start_threads();
  void carry_out(core::file_replicator_actions&& out);
  void log_clock(moment now);

  std::shared_ptr<file_store> files_;
  std::shared_ptr<const store> rows_;
  std::shared_ptr<file_bucket> bucket_; ///< Null without --files.
  directory_ptr dir_;
  std::optional<core::file_replicator> core_;
  bool checking_ = false;
  bool clock_leaps_ = false;
  uint64_t bucket_failures_ = 0;
  std::optional<bucket_threads> for_clients_;
  std::optional<bucket_threads> in_background_;
};

/// Spawned detached by the composition root.
file_replicator_actor::behavior_type
file_replicator(self_of<file_replicator_actor, file_replicator_state> self,
                std::shared_ptr<file_store> files, std::shared_ptr<const store> rows,
                std::shared_ptr<file_bucket> bucket, directory_ptr dir);

} // namespace parley
