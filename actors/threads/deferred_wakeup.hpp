#pragma once

#include <atomic>
#include <cstdint>

namespace parley {

/// Lets a sender leave the wake-up of a sleeping actor to the next sender.
///
/// Only the sender whose push unblocks the mailbox may wake the actor. Another one may push before
/// the first has deferred, and would then be left waiting. So every claim changes a version, and
/// deferring fails if the version has changed since before the push.
class deferred_wakeup {
public:
  /// Read it before the push.
  uint32_t version() const noexcept {
    return state_ & ~is_owed;
  }

  /// Returns false if the caller must wake the actor itself.
  bool try_defer(uint32_t version) noexcept {
    return state_.compare_exchange_strong(version, version | is_owed);
  }

  /// Call it after every other push. Returns true if the caller must wake the actor.
  bool claim() noexcept {
    return (state_.fetch_add(next_version) & is_owed) != 0
           && (state_.fetch_and(~is_owed) & is_owed) != 0;
  }

private:
  static constexpr uint32_t is_owed = 1;
  static constexpr uint32_t next_version = 2;

  std::atomic<uint32_t> state_{0};
};

} // namespace parley
