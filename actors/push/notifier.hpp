#pragma once

#include "actors/alarm.hpp"
#include "actors/core/push/notifier.hpp"
#include "actors/directory.hpp"
#include "actors/push/push_client.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <optional>

namespace parley {

/// Brings push notifications to their providers. core::notifier decides, this carries.
///
/// Lifecycle: one per node, detached. It has no timer and no HTTP client before its first job.
/// After a defect it returns all jobs to their inboxes and starts over. Nothing is lost then or at
/// the node's end: what waits is on disk.
struct notifier_state {
  static constexpr const char* name = "notifier";

  explicit notifier_state(notifier_actor::pointer self) : self(self) {
    // nop
  }

  void start(directory_ptr dir, push_client::options how, activity& shown);

  void take(push_jobs& x);
  void take_answers();
  void ring();

  notifier_actor::pointer self;

private:
  template <class Event>
  void step(Event&& x, const moment& now, push_actions& out);

  /// Runs `what`, and starts over if it throws.
  template <class Work>
  void guarded(push_actions& out, Work what);

  void follow_apps(const moment& now, push_actions& out);
  void carry_out(push_actions&& what, const moment& now);

  directory_ptr dir_;
  push_client::options how_;
  activity* shown_ = nullptr;
  core::notifier core_;
  std::optional<uint64_t> version_; ///< Of the webhooks whose apps `core_` has.
  std::optional<push_client> client_;
  alarm alarm_;
};

/// Spawned detached by the composition root, before any shard is led.
notifier_actor::behavior_type notifier(self_of<notifier_actor, notifier_state> self,
                                       directory_ptr dir, push_client::options how);

} // namespace parley
