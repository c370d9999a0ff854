#pragma once

#include "actors/core/inbox/inbox_io.hpp"

namespace parley::core {

/// When the user was online: a row for each session of a device, in a ring. A session is written
/// now and then while it lasts, with the account, which says when the user was online last.
class online_sessions {
public:
  online_sessions(inbox_state& state, inbox_io& io);

  /// The device comes. After a failover its session goes on, if it was noted before that.
  void begin(record::device& of, bool taken_back);

  /// Notes those that last, and writes the account.
  void note(effect& what);

  /// The device goes; the account is to be written, too.
  void end(effect& what, device_id of);

  /// Whether those that last were not noted for too long.
  bool is_note_due() const noexcept;

  void decide(const waiting_request& x, const wire::read_online_times& body);

private:
  bool is_now(const record::online_session& x) const;
  bool clock_was_set(const record::device& of) const;
  void write(effect& what, record::device& of);

  inbox_state& state_;
  inbox_io& io_;
  std::chrono::microseconds noted_at_{};
};

} // namespace parley::core
