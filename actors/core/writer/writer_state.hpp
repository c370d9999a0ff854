#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/core/policy/policy_board.hpp"
#include "schema/keys.hpp"

namespace parley::core {

/// What inboxes and keepers have in common: each is the one writer of the rows of a user id.
struct writer_state {
  writer_state(user_id id, uint64_t epoch) : id(id), epoch(epoch) {}

  // Of the step that is being taken.
  actions* out = nullptr;
  moment now;

  user_id id;
  uint64_t epoch;         ///< In which it woke.
  uint64_t led_epoch = 0; ///< In which this node now believes to lead the shard; 0: it does not.
  ec failure = ec::none;
  bool writes_fail = false; ///< The disk has refused the last write, so background work waits.
  bool in_cluster = false;
  uint16_t format = record::format_released; ///< The disk format that all nodes have agreed on.
  settings_ptr settings;
  policy_board* policies = nullptr;
  time_us ordered_at = 0;                ///< The last time that numbered one of its outbox rows.
  std::chrono::microseconds last_used{}; ///< When somebody needed it.

  bool failed() const noexcept {
    return failure != ec::none;
  }

  void use() noexcept {
    last_used = now.steady;
  }

  /// Lets the next purge of each replica rewrite the files that have rows of this id.
  void mark_for_purge(effect& to) const {
    to.erase(keys::purge_mark(id));
  }

  /// Tells the relay that an order is carried out. Its rows must be durable.
  void confirm(const outbox_confirmed& order) const {
    out->tell_relay(shard_of(order.conversation), order);
  }
};

} // namespace parley::core
