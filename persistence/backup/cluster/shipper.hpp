#pragma once

#include "persistence/backup/cluster/shipments.hpp"
#include "persistence/backup/cluster/timelines.hpp"

#include <optional>

namespace parley {

/// What the leaders of all shards have below one beat.
struct shipping_cut {
  std::vector<uint64_t> positions = std::vector<uint64_t>(shard_count);
  time_us until = 0;    ///< No row has a later time.
  bool has_gap = false; ///< A leader lacks changes since the last shipment.
};

/// The nodes of the deployment, as its shipper asks them. Both calls block.
class shipping_nodes {
public:
  virtual ~shipping_nodes() = default;

  /// Notes the positions of all shards, once they have every entry below the beat.
  virtual status cut(uint64_t beat, shipping_cut& out) = 0;

  /// Uploads the changes up to the last cut, and names their objects in `out`.
  virtual status upload(shipment& out) = 0;
};

/// The state of the deployment at one step of its shipper.
struct shipping_inputs {
  timeline_claim claim;
  uint16_t format = 0;
  std::string service_token{};
  time_us last_backup = 0;  ///< The time of the last backup that the settings note.
  time_us last_failure = 0; ///< The time of the last verification that failed.
  std::chrono::microseconds steady{};
  option_values options{};
};

/// Decides what continuous backup writes, and which moment it may report as shipped. It runs while
/// one node leads shard 0 in one term, and has no thread and no clock of its own.
///
/// A shipment has all shards or is not written. A chain of shipments counts only while it continues
/// a backup, or the restored state of a takeover. After a gap or damage a new chain begins, which
/// wants a backup.
class shipper {
public:
  /// `shipped` is the last report of an earlier leader. `has_restored_state` says that the nodes'
  /// positions count from the state that the takeover has restored.
  shipper(uint64_t term, time_us shipped, bool has_restored_state, timekeeper clock);

  /// Finds the end of the chain. Sets `beat` to one that all later beats must exceed.
  status begin(backup_target& in, const shipping_inputs& now, uint64_t& beat);

  /// Ships up to the last of `moments`, which has all since state().beat. Returns `revoked` if the
  /// deployment is fenced.
  status ship(backup_target& to, shipping_nodes& nodes, const shipping_inputs& now,
              std::vector<beat_moment> moments);

  /// It has no lag and no failure.
  const shipping_state& state() const noexcept {
    return state_;
  }

  /// Returns true if the changes of the last successful ship() can be restored.
  bool is_anchored() const noexcept {
    return anchor_.has_value();
  }

  /// Returns the `last_backup` of the last look at the target, and since when the chain has wanted
  /// a backup, or 0.
  std::pair<time_us, time_us> backup_request() const noexcept {
    return {looked_at_, wants_backup_since_};
  }

private:
  status write(backup_target& to, const shipping_inputs& now, shipment& next);
  status look_for_anchor(backup_target& in, const shipping_inputs& now);
  status find_anchor(backup_target& in, uint64_t id, std::optional<beat_moment>& out) const;
  status end_chain(status why);

  uint64_t term_;
  bool has_restored_state_;
  timekeeper clock_;
  shipping_state state_;
  uint64_t chain_ = 0;   ///< That of the last shipment.
  time_us written_ = 0;  ///< The time of the last shipment.
  bool has_tail_ = true; ///< The last shipment may have entries that only a later moment includes.
  std::optional<beat_moment> anchor_; ///< The state that the chain continues.
  time_us looked_at_ = -1;
  time_us failure_seen_ = 0;
  time_us wants_backup_since_ = 0;
  std::chrono::microseconds looks_again_at_{};
};

} // namespace parley
