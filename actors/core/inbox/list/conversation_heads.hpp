#pragma once

#include "actors/core/inbox/inbox_state.hpp"

#include <algorithm>
#include <functional>
#include <vector>

namespace parley::core {

/// How far the user's active conversations go. While a device is online, the inbox subscribes to
/// each room, which answers with its head. Without a device, rooms are asked when a request needs
/// it. In a cluster, the shard of a room that does not answer in time becomes absent.
class conversation_heads {
public:
  /// `known` follows for each conversation whose head becomes known.
  conversation_heads(inbox_state& state, std::function<void(conversation_id)> known);

  /// Tells every room whose head is not known whether somebody listens.
  void tell_rooms();

  /// Tells the room of this one that somebody listens.
  void subscribe(conversation_id id, list_entry& x);
  void unsubscribe(conversation_id id, list_entry& x);

  /// Asks how far these go now. Answers to earlier questions no longer count.
  void ask(const std::vector<conversation_id>& which);

  /// Calls `then` when each of these has had a known head or an absent shard, and asks for those
  /// that have none.
  void when_known(std::vector<conversation_id> which, std::function<void()> then);

  /// What the head promised is not in history; on a node that does not lead the conversation,
  /// perhaps not yet. The room is asked again.
  void doubt(list_entry& x);

  /// These shards are no longer absent. Their rooms get the full time to answer again.
  void resume_shards(shard_mask shards);

  /// Takes the answer of a room; null if it says nothing.
  list_entry* take(const head& x);

  /// The head is known: what waited for it goes on.
  void settle(conversation_id id);

  /// To be called after each step.
  void go_on() {
    if (!waiters_.empty() || !rooms_to_tell_.empty())
      resume();
  }

  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return std::min(tell_at_, check_at_);
  }

  bool has_waiters() const noexcept {
    return !waiters_.empty();
  }

  bool idle() const noexcept {
    return rooms_to_tell_.empty();
  }

private:
  struct waiter {
    std::vector<conversation_id> missing;
    std::function<void()> then;
  };

  void enqueue(conversation_id id, list_entry& x);
  void tell(conversation_id id, list_entry& x);
  void tell_more();
  void resume();
  void expect_answer(list_entry& x);
  void find_absent_shards();

  inbox_state& state_;
  std::function<void(conversation_id)> known_;
  fifo<conversation_id> rooms_to_tell_;
  std::vector<waiter> waiters_;
  std::chrono::microseconds tell_at_ = never;
  std::chrono::microseconds check_at_ = never; ///< No `head_due_at` is earlier.
};

} // namespace parley::core
