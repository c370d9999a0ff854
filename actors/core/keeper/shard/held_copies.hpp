#pragma once

#include "actors/core/base/fifo.hpp"
#include "actors/core/keeper/shard/erased_words.hpp"
#include "actors/core/writer/writer_io.hpp"

#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace parley::core {

/// Names and titles are copied out of conversations: into notices, into events for webhooks, and
/// into the lists of past members. After a wipe its conversation orders the holders to erase them.
///
///   room --outbox, last--> inbox of a past member: the title in the list
///                     +--> keeper of a shard: notices, events and dead letters of its shard
///
/// Notices and events are not ordered by whom they name, so all are read. Orders that come
/// meanwhile share the next pass. Beyond limits::copy_orders orders or words, an order is dropped
/// and comes again.
class held_copies {
public:
  held_copies(writer_state& state, writer_io& io);

  void take(const wipe_order& x);

  /// Call it with every append that deletes notices, events or dead letters. A pass may have read
  /// such a row already, and must not write it again.
  void note_deletions(const effect& x);

  /// A dead letter may be of an event that was read before the last orders.
  effect without_erased(const effect& rows_of_dispatcher) const;

  /// Until then an event may be under way that was read before the last order.
  std::chrono::microseconds needed_until() const noexcept {
    return needed_until_;
  }

private:
  using eraser = std::optional<frame> (erased_words::*)(const row&) const;

  void begin_pass();
  void search_all();
  void search(key_range rows, eraser erase, std::function<void()> then);
  void end_pass(size_t served);

  writer_state& state_;
  writer_io& io_;
  fifo<wipe_order> orders_;                                    ///< Not confirmed yet.
  std::set<std::pair<conversation_id, uint64_t>> unconfirmed_; ///< The same, by their outbox rows.
  erased_words erased_;   ///< The words of these, and of orders that were confirmed lately.
  std::set<key> deleted_; ///< During the current pass.
  std::chrono::microseconds needed_until_{};
  std::chrono::microseconds forget_at_{};
  bool searching_ = false;
};

} // namespace parley::core
