#pragma once

#include "actors/core/inbox/list/list_store.hpp"
#include "actors/core/inbox/push/device_pace.hpp"
#include "actors/core/inbox/push/push_tokens.hpp"

#include "actors/core/inbox/push/push_content.hpp"
#include <functional>
#include <map>
#include <memory>

namespace parley::core {

/// Brings each device what the alert_book says that it lacks, one notification at a time. Each
/// attempt reads the message and the sender's name anew, so no row needs a text, and erasing knows
/// nothing of push. A device that fails waits on disk, and delays no other. A resting conversation
/// stays at rest.
class alert_sender {
public:
  alert_sender(inbox_state& state, inbox_io& io, list_store& store, alert_book& book,
               push_tokens& tokens);

  /// Starts an attempt for each device that is due.
  void go_on();

  void take(const push_result& x);

  /// Sends a notification to each token, and tells an operator what came of it.
  void test(uint64_t ticket);

  /// Returns true if nothing is under way, and no device's rate would be forgotten with the inbox.
  bool idle() const noexcept {
    return under_way_.empty() && pace_.empty();
  }

  /// Returns when the rate of a device allows more.
  std::chrono::microseconds deadline() const;

  /// Gives each device its whole burst again.
  void forget_rates();

private:
  struct attempt {
    conversation_id conversation;
    device_id device;
    push_job job;
    bool to_apns = false;
    std::shared_ptr<const record::mailbox> resting{}; ///< If the conversation was not active.
  };

  const record::mailbox& box_of(const attempt& x);
  void begin(const alert_schedule::notification& next);
  void read_shown(attempt x);
  void read_message(attempt x, const rows& found);
  void read_sender(attempt x, const frame& message, const rows& found);
  void read_mentioned(attempt x, const wire::message& shown, push_sender sender);
  void send(attempt x, const wire::message* shown, const push_sender& sender);
  void send(device_id device, push_job job, std::function<void(const push_result&)> then);
  void end(const attempt& x, const push_result& result);

  inbox_state& state_;
  inbox_io& io_;
  list_store& store_;
  alert_book& book_;
  push_tokens& tokens_;
  uint64_t jobs_; ///< Begins at random: the result for an earlier life is none for this one.
  std::map<uint64_t, std::function<void(const push_result&)>> under_way_;
  device_pace pace_;
};

} // namespace parley::core
