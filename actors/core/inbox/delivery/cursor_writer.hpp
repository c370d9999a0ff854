#pragma once

#include "actors/core/base/cursor_pace.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/logins/online_sessions.hpp"
#include "actors/core/inbox/push/pushes.hpp"

namespace parley::core {

/// How far devices have received, and how far the user has read: written now and then, not for each
/// step. What a crash loses of it is delivered, or shown as unread, a second time.
class cursor_writer {
public:
  cursor_writer(inbox_state& state, inbox_io& io, online_sessions& sessions, pushes& push);

  /// Something moved.
  void write_soon();

  /// All that moved, and when the user was online, if that was not written for a while. While a
  /// device is online the append is lazy: the one that is written when the last device leaves
  /// keeps the inbox awake until all are durable.
  void write();

  /// What a device acknowledged.
  void put(effect& what, online_device& from) const;
  void put(effect& what, device_id by, conversation_id id, device_progress& p) const;

  /// Users have read what they write. The room tells that again after a crash, so the row can wait
  /// for the next write.
  void note_own(conversation_id id, list_entry& x, seq_t seq, ordinal_t ordinal);

  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return pace_.due();
  }

private:
  inbox_state& state_;
  inbox_io& io_;
  online_sessions& sessions_;
  pushes& pushes_;
  cursor_pace pace_;
};

} // namespace parley::core
