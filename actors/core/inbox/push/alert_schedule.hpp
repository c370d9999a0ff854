#pragma once

#include "actors/core/inbox/push/push_content.hpp"

#include <compare>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace parley::core {

/// Indexes a user's pending reviews and notifications by their due time. No operation passes over
/// the conversations that wait.
///
/// A device's backoff and a provider's rate limit delay many notifications at once. So these times
/// are not in the index: they belong to a queue, of which each device has a few.
class alert_schedule {
public:
  /// As the `failures` of a lack: its `not_before` holds back only this notification, and not the
  /// device. DO NOT CHANGE: it is stored.
  static constexpr uint8_t waits_alone = UINT8_MAX;

  /// The notifications of one queue have the same limits, and the same rank except for their age.
  struct queue_id {
    device_id device;
    push_kind kind{};
    record::need need{};
    bool is_new_ring = false;

    friend auto operator<=>(const queue_id&, const queue_id&) = default;
  };

  /// Returns from when on the notifications of a queue may be sent.
  using queue_limit = std::function<time_us(const queue_id&)>;

  using by_time = std::set<std::pair<time_us, conversation_id>>;

  struct notification {
    conversation_id conversation;
    queue_id queue;
  };

  explicit alert_schedule(queue_limit open_from) : open_from_(std::move(open_from)) {
    // nop
  }

  /// Replaces what is scheduled for a conversation.
  void update(conversation_id id, const record::alerted& x);

  void clear();

  bool contains(conversation_id id) const {
    return pending_.contains(id);
  }

  bool empty() const noexcept {
    return pending_.empty();
  }

  const by_time& reviews() const noexcept {
    return reviews_;
  }

  /// Returns at most one due notification for each device that is free: a ring first, then what
  /// needs a sound, and of equals the oldest.
  std::vector<notification> due(time_us now, const std::function<bool(device_id)>& is_free);

  /// Returns the first time behind `after` at which something is due, or 0.
  time_us next_time(time_us after = 0) const;

private:
  struct queue {
    by_time ready;   ///< By the time of the change.
    by_time delayed; ///< Those that wait alone, by the end of their wait.
  };

  void remove(conversation_id id, const record::alerted& x);

  queue_limit open_from_;
  std::map<conversation_id, record::alerted> pending_; ///< As they were indexed.
  by_time reviews_;
  std::map<queue_id, queue> queues_; ///< None is empty.
};

} // namespace parley::core
