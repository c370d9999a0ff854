#pragma once

#include "schema/limits/operators.hpp"
#include "schema/limits/people.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <chrono>

namespace parley::core {

/// For how long a deployment keeps what its users leave behind.
struct retention_rules : wire::retention {
  uint64_t dissolved = 0; ///< Seconds for which a dissolved room is kept; 0: for ever.
  std::chrono::days audit{limits::audit_days}; ///< For which audit records are kept.
};

/// Whether a room was dissolved so long ago that it is to be deleted. Without a title it is.
inline bool is_to_delete(const record::conversation& x, uint64_t seconds, time_us now) noexcept {
  return x.dissolved && !x.title.empty() && seconds != 0
         && now - x.dissolved_at >= static_cast<time_us>(seconds) * 1'000'000;
}

/// Whether it is a room of format 9 that has not caught up (core/room/jobs/backfills.hpp).
inline bool needs_backfill(const record::conversation& x) noexcept {
  return x.kind != wire::conversation_kind::direct && !x.noted;
}

/// Whether this side has asked to be a contact, and the time for an answer is over.
inline bool has_run_out(const record::pair::side& x, time_us now) noexcept {
  constexpr std::chrono::microseconds patience = limits::contact_request_for;
  return x.asked != 0 && now >= x.asked + patience.count();
}

/// Whether it is a contact request of format 9 that has run out. Erasing cannot find its greeting.
inline bool is_old_greeting(const record::pair::side& x, time_us now) noexcept {
  return has_run_out(x, now) && !x.greeting.empty() && !x.addressee && !x.unspoken;
}

inline bool has_old_greeting(const record::pair& x, time_us now) noexcept {
  return is_old_greeting(x.lower, now) || is_old_greeting(x.higher, now);
}

/// Whether something has ended that a conversation keeps for a time.
inline bool is_due(time_us due, time_us now) noexcept {
  return due != 0 && due <= now;
}

/// What is over by either is over; 0 is no limit.
inline wire::retention stricter(const wire::retention& a, const wire::retention& b) noexcept {
  auto least = [](uint64_t x, uint64_t y) {
    return x == 0 || y == 0 ? std::max(x, y) : std::min(x, y);
  };
  return {least(a.seconds, b.seconds), least(a.messages, b.messages)};
}

inline time_us life_of(const wire::retention& x) noexcept {
  return static_cast<time_us>(x.seconds) * 1'000'000;
}

/// Whether what was written at `time` was so for too long.
inline bool is_over(time_us time, const wire::retention& keep, time_us now) noexcept {
  return keep.seconds != 0 && time < now - life_of(keep);
}

/// Instead of the time of the first message, when all were let go.
inline constexpr time_us nothing_left = INT64_MAX;

/// Nothing in it that is kept is older.
inline time_us oldest_of(const record::conversation& x) noexcept {
  return std::max(x.first_time, x.created);
}

/// Whether there are more messages than are kept, of so many that there ever were. What does
/// not count as a message, a reaction say, pushes out none.
inline bool is_too_long(const record::conversation& x, ordinal_t messages,
                        const wire::retention& keep) noexcept {
  return keep.messages != 0 && messages - std::min(messages, x.gone) > keep.messages;
}

} // namespace parley::core
