#pragma once

#include "actors/core/inbox/delivery/cursor_writer.hpp"
#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/delivery/receipt_queue.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/list/conversation_heads.hpp"
#include "actors/core/inbox/people/presence.hpp"

#include <vector>

namespace parley::core {

/// What each device is pushed, and when (delivery_rule.hpp).
///
///   new_messages, head -----+
///                           +--> sent + 1? room? --> push --> window
///   rows (pages) -----------+                                   |
///   ack -> acked, cursor <--------------------------------------+
class delivery {
public:
  delivery(inbox_state& state, inbox_io& io, presence& people, conversation_heads& heads,
           cursor_writer& cursors, receipt_queue& receipts);

  void take(const new_messages& x, list_entry& known);
  void decide(const waiting_request& x, const wire::ack& body);

  /// The cursors of a device that has come are known: it is pushed what it lacks.
  void begin(online_device& x);

  /// Gives new devices their cursors, once all heads are known, except in absent shards.
  void seed_new_devices();

  /// The head of a conversation became known.
  void go_on(conversation_id id);

  /// Something changed in a conversation besides its messages.
  void go_on(online_device& to, conversation_id id);

  /// Shows a device what a conversation is now.
  void push_state(online_device& to, conversation_id id, const list_entry& x);

  /// Pushes again what a device did not acknowledge in time. Gives those that never answer.
  std::vector<session_id> resend_late();
  std::chrono::microseconds deadline() const noexcept;

private:
  struct loading_page {
    session_id session;
    conversation_id conversation;
    seq_t sent = 0; ///< Both when it was asked for.
    seq_t head = 0;
  };

  void seed(online_device& x);
  void resend(online_device& to);

  /// Pushes the message if it is the next one. It is one of `in_a_row` that are offered together.
  void offer(online_device& to, conversation_id id, const list_entry& x, device_progress& p,
             const stored_message& message, size_t in_a_row);
  void introduce_senders(const online_device& to);

  void announce(online_device& to, conversation_id id, const list_entry& x, device_progress& p,
                seq_t known);
  void fall_behind(online_device& to, conversation_id id);
  void fall_behind(online_device& to, conversation_id id, const list_entry& x, device_progress& p);
  void catch_up(online_device& to);
  void take_page(const loading_page& page, const rows& x);
  bool acknowledge(online_device& to, const wire::cursor& at);
  void note_held(const online_device& by, conversation_id id, list_entry& x);
  void go_back(online_device& to, const std::vector<conversation_id>& lost);

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  conversation_heads& heads_;
  cursor_writer& cursors_;
  receipt_queue& receipts_;
  std::vector<user_id> new_senders_; ///< From offer() to introduce_senders().
};

} // namespace parley::core
