#pragma once

#include "actors/core/keeper/shard/shard_keeper.hpp"
#include "actors/core/keeper/tenants/tenant_keeper.hpp"
#include "actors/core/writer/writer_jobs.hpp"

#include <memory>
#include <vector>

namespace parley::core {

/// The writer of state that belongs to no user and no conversation. There are two kinds:
///
/// - The keeper of a shard (shard/shard_keeper.hpp), with the id nobody_in() that shard.
/// - The keeper of a tenant, or of a room type's word lists (tenants/tenant_keeper.hpp).
///
/// Its rows and its mail are addressed by reserved user ids, as they are in release 0.5.0. The
/// shard tells its mail from that of inboxes (core/shard/keeper_mail.hpp).
///
/// Events go in, actions come out; no clock, no disk, no actors. After a refused append it has
/// failed, and is to be dropped.
class keeper {
public:
  keeper(keeper_id id, writer_id writer, uint64_t epoch);

  keeper(const keeper&) = delete; // Its parts know each other.
  keeper& operator=(const keeper&) = delete;

  // Before start(). The functions mean the same as those of an inbox.

  void share_policies(policy_board& x) noexcept {
    state_.policies = &x;
  }

  void run_in_cluster(bool yes) noexcept {
    state_.in_cluster = yes;
  }

  void keep_notices(bool yes) noexcept {
    if (shard_)
      shard_->keep_notices(yes);
  }

  void read_settings() noexcept {
    reads_settings_ = true;
  }

  // Before every step.

  void follow_disk(bool writes_fail) noexcept {
    state_.writes_fail = writes_fail;
  }

  void follow_format(uint16_t format) noexcept {
    state_.format = format;
  }

  void follow(const settings_ptr& x) {
    take_newer(state_.settings, x);
  }

  /// Asks for what is durable. Call once, before any step.
  void start(moment now, actions& out);

  void step(inbox_event event, moment now, actions& out);
  void step(const committed& event, moment now, actions& out);
  void step(const rows& event, moment now, actions& out);

  /// When the next tick is due.
  std::chrono::microseconds next_deadline() const;

  /// It has no durable timers: outbox rows wake it.
  time_us timer() const noexcept {
    return 0;
  }

  bool idle(moment now) const;

  bool failed() const noexcept {
    return state_.failed();
  }

  /// Bytes of memory that it takes, about.
  size_t footprint() const noexcept {
    return sizeof(*this) + (shard_ ? sizeof(shard_keeper) : sizeof(tenant_keeper));
  }

  /// Appends and reads that have no answer yet.
  size_t open() const noexcept {
    return io_.appends() + io_.loads();
  }

  /// Asserts what must be true between two steps. Only tests call it.
  void check_invariants() const;

private:
  void begin_step(moment now, actions& out);
  void end_step();
  void take(inbox_event& event);
  void take(const requests& x);
  void take(const command& x);
  void fail(ec code);
  std::chrono::microseconds forgotten_at() const noexcept;

  writer_state state_;
  writer_io io_;
  writer_jobs jobs_;
  std::unique_ptr<shard_keeper> shard_; ///< Exactly one of these two exists.
  std::unique_ptr<tenant_keeper> tenant_;
  bool reads_settings_ = false;
  bool is_loaded_ = false;
  std::vector<inbox_event> early_; ///< What came before it was loaded.
};

} // namespace parley::core
