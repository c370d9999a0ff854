#pragma once

#include "actors/core/base/fifo.hpp"
#include "actors/core/inbox/erasing/erased_words.hpp"
#include "actors/core/inbox/inbox_io.hpp"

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
///                     +--> inbox of nobody: notices, events and dead letters of its shard
///
/// Notices and events are not ordered by whom they name, so all are read. Orders that come
/// meanwhile share the next pass. Orders beyond limits::copy_orders are dropped, and come again.
class held_copies {
public:
  held_copies(inbox_state& state, inbox_io& io);

  void take(const wipe_order& x);

  /// A dead letter may be of an event that was read before the last orders.
  effect without_erased(const effect& rows_of_dispatcher) const;

  /// Until then an event may be under way that was read before the last order.
  std::chrono::microseconds needed_until() const noexcept;

private:
  struct order : wipe_order {
    std::chrono::microseconds needed_until{};
  };

  using eraser = std::optional<frame> (erased_words::*)(const row&) const;

  void erase_title(const wipe_order& x);
  void forget_old_orders();
  void begin_pass();
  void search(key_range rows, eraser erase, std::function<void()> then);
  void end_pass(size_t served);

  inbox_state& state_;
  inbox_io& io_;
  fifo<order> orders_;                                         ///< The unconfirmed ones are last.
  std::set<std::pair<conversation_id, uint64_t>> unconfirmed_; ///< By their outbox rows.
  erased_words erased_;                                        ///< What `orders_` erase, together.
  bool searching_ = false;
};

} // namespace parley::core
