#pragma once

#include "schema/wire.hpp"
#include "tools/client/sealed/trust.hpp"

#include <chrono>
#include <iostream>
#include <string>

namespace parley::client {

/// A message of this client that the server has stored.
struct sent_message {
  conversation_id conversation;
  uint64_t counter = 0;
  seq_t seq = 0; ///< 0: in a live room; or a recall at a place that the user does not see.
  time_us time = 0;
  time_us expires = 0;    ///< When it disappears. After a repeat only history says so.
  bool rewritten = false; ///< A word list or the hook has changed the text, which history has.
  std::chrono::microseconds round_trip{}; ///< From the last attempt until its answer.
};

/// A message that somebody writes in pieces. The stored one has the same sender and counter.
struct growing_text {
  conversation_id conversation;
  user_id sender;
  std::string sender_name;
  uint64_t counter = 0;
  seq_t reply_to = 0;
  std::string text{}; ///< All of it so far.
  bool stoppable = false;
  seq_t thread = 0; ///< The message in whose thread it grows.
};

/// The longest pause that the client waits out when the node says `too_fast`.
inline constexpr auto longest_wait = std::chrono::seconds{60};

/// Whether a repeat is worth waiting for. Slow mode and daily limits may name hours: the
/// application gets such an error, with its `retry_after_ms`.
inline bool is_waited_out(const wire::error& x) noexcept {
  return x.retryable
         && (x.code != ec::too_fast || std::chrono::milliseconds{x.retry_after_ms} <= longest_wait);
}

/// What a client tells its application, in the thread of its io_context.
///
/// Views are valid during the call. Every function of the client may be called
/// from here; the client may not be destroyed here.
class events {
public:
  /// Logged in, for the first time or again. The token is there once, after a
  /// login by password: keep it.
  virtual void on_session(const wire::session&) {}

  /// The connection is gone: the words of the server if it said why, else of
  /// the network. The client connects again after `pause`.
  virtual void on_offline(std::string_view, std::chrono::milliseconds) {}

  /// The server will not have us: wrong password, replaced, logged out, another version.
  /// The client has stopped. By default it is reported on standard error.
  virtual void on_refused(const wire::error& why) {
    std::cerr << "parley: refused: " << why.text << '\n';
  }

  /// The node was restored from a backup, is another deployment, or has created the account again.
  /// Messages and seqs that the application has kept are void, because the numbers are used again.
  /// Waiting revisions and replies were refused with `unknown_message`. `on_session` follows.
  virtual void on_reset() {}

  /// The next message of its conversation, from anyone but this device; or a change
  /// of an earlier one, or a tombstone (wire::message::body). Being
  /// called is the delivery: it is acknowledged afterwards. A sealed message comes decrypted;
  /// `client::protection_of` says how far to believe it. A message that arrives after its
  /// `expires` comes as a tombstone. Do not show a record with `aside`, and show one with `apart`
  /// in its thread.
  virtual void on_message(const wire::message&) {}

  /// An own message is stored, and stands at this place; or is told in a live room.
  virtual void on_sent(const sent_message&) {}

  /// An own message was refused for good, or for longer than `longest_wait`, and is dropped.
  /// Later ones go out. By default it is reported on standard error.
  virtual void on_send_refused(conversation_id, uint64_t /*counter*/, const wire::error& why) {
    std::cerr << "parley: not sent: " << why.text << '\n';
  }

  /// A conversation is new, was left, or was read, pinned, muted or hidden on another
  /// device.
  virtual void on_conversation(const wire::conversation&) {}

  /// The user hid these messages, on this device or another one.
  virtual void on_hidden(const wire::hidden&) {}

  /// The user has read, followed or unfollowed a thread, on this device or another one.
  virtual void on_thread(const wire::thread&) {}

  /// The user's permissions in a room, or without a room the rights, have changed. With `stale` the
  /// list says nothing, and the application asks again for the permissions that it shows. A room's
  /// list is that of the role, so it may have `invite` although the user lacks that right.
  virtual void on_can(const wire::can_change&) {}

  /// Somebody is writing: worth showing for some seconds.
  virtual void on_typing(const wire::typing&) {}

  /// A member or a backend has sent a signal. Nothing stores it.
  virtual void on_signal(const wire::signal&) {}

  /// A scheduled message of the user has a new state.
  virtual void on_scheduled(const wire::scheduled&) {}

  /// A message has grown by `added`, perhaps one of this client. The first call brings all that
  /// came before.
  virtual void on_growing(const growing_text&, std::string_view /*added*/) {}

  /// It is not to be shown any more. Its message follows, unless the text was dropped or lost.
  virtual void on_growing_over(const growing_text&) {}

  /// Somebody wrote in a live room, perhaps on this device: nothing stores it.
  virtual void on_live(const wire::message&) {}

  /// So much of a live room was not shown, before what comes next.
  virtual void on_dropped(const wire::dropped&) {}

  /// New records of a room for which the application has sent `watch`. A watch ends with its
  /// connection, and the client does not repeat it.
  virtual void on_watched(const wire::watched&) {}

  /// These records of a watched room were missed.
  virtual void on_watch_gap(const wire::watch_gap&) {}

  /// The user may no longer watch the room.
  virtual void on_watch_ended(const wire::watch_ended&) {}

  /// What is between the user and this one changed, by either of them.
  virtual void on_contact(const wire::contact&) {}

  /// How a contact, or somebody whom this client watches, is from now on. Who was not
  /// named since the last `on_presence_forgotten` is offline.
  virtual void on_presence(const wire::presence&) {}

  /// After each login, and when the server lost it: who is online is named anew.
  virtual void on_presence_forgotten() {}

  /// The user was invited to a room; or, with `until` 0, that is over.
  virtual void on_invitation(const wire::invitation&) {}

  /// A new entry in the log of a room. Its seq counts entries, not messages.
  virtual void on_logged(const wire::message&) {}

  /// Another device of the user logged in for the first time.
  virtual void on_device_added(const wire::device&) {}

  /// How far another member has received and read.
  virtual void on_receipt(const wire::receipt&) {}

  /// A message was pushed that had been before. Nobody need be shown it.
  virtual void on_repeated(const wire::message&) {}

  /// Messages from <= seq <= to are not to be had any more.
  virtual void on_gap(conversation_id, seq_t /*from*/, seq_t /*to*/) {}

  /// The readers of a sealed conversation have changed, or somebody's identity has. Show it.
  virtual void on_keys_changed(const key_change&) {}

  /// Messages for a sealed conversation wait until `client::trust` accepts a changed identity. By
  /// default it is reported on standard error.
  virtual void on_send_held(conversation_id, const wire::error& why) {
    std::cerr << "parley: not sent yet: " << why.text << '\n';
  }

  /// The server closes the connection; `on_offline` or `on_refused` follows.
  virtual void on_closing(const wire::error&) {}

  /// The server complains without being asked, or asks to repeat.
  virtual void on_error(const wire::error&) {}

protected:
  ~events() = default;
};

} // namespace parley::client
