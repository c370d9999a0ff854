#pragma once

#include "actors/core/mail/actions.hpp"

#include <boost/container/small_vector.hpp>
#include <tsl/robin_map.h>

#include <map>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

namespace parley::core {

/// Who wants to be told of new messages in the conversations of one shard, and
/// how far those go. The shard keeps it for rooms that sleep, so that a login
/// wakes no room. Subscribe first, then read the head: what is stored in
/// between is told.
class subscriptions {
public:
  /// Whether it counts: an inbox of a later epoch may have spoken before.
  [[nodiscard]] bool add(conversation_id conversation, const subscribe& x);
  [[nodiscard]] bool remove(conversation_id conversation, const unsubscribe& x);

  /// Forgets everybody, and what was asked.
  void clear();

  /// Conversations with somebody who wants to be told.
  size_t size() const noexcept {
    return subscribers_.size();
  }

  /// What the room of `conversation` is told when it wakes, in no order.
  std::span<const subscribe> of(conversation_id conversation) const;

  /// Asks history how far the conversations go. Empty when there is nothing to ask.
  struct question {
    conversation_id conversation;
    subscribe what;
  };
  void ask(std::vector<question> questions, actions& out);

  /// Asks history which of these conversations have left a note for the user.
  void ask(resting_rooms what, actions& out);

  /// Turns history's answer into heads, or notes, for the inboxes.
  void answered(const rows& found, actions& out);

private:
  using subscribers = boost::container::small_vector<subscribe, 1>;

  /// Returns the size of `known` if the user is not among them.
  size_t place_of(conversation_id conversation, const subscribers& known, user_id user) const;

  // It is flat, because a login enters all conversations of its user.
  tsl::robin_map<conversation_id, subscribers> subscribers_;
  std::map<std::pair<conversation_id, user_id>, size_t> places_; ///< Except for the first few.
  std::unordered_map<uint64_t, resting_rooms> asked_for_notes_;
  std::unordered_map<uint64_t, std::vector<question>> asked_;
  uint64_t tokens_ = 0;
};

} // namespace parley::core
