#pragma once

#include "actors/directory.hpp"
#include "node/backup/backup_context.hpp"
#include "node/backup/kept_target.hpp"
#include "node/backup/metronome.hpp"
#include "node/backup/node_round.hpp"
#include "persistence/backup/cluster/shipper.hpp"

namespace parley {

/// Runs the shipper on a thread of its own, while this node leads shard 0 in one term, and carries
/// its requests to the nodes.
///
///   a beat -> cut: each leader has all entries below it -> ship: the nodes upload their shares
///          -> the shipment, which names them -> report: all nodes learn how far it has come
class shipping_lead final : private shipping_nodes {
public:
  /// `known` is the last report of an earlier lead.
  shipping_lead(const backup_context& context, directory& dir, step_asker ask, std::string target,
                uint64_t term, const shipping_state& known);

  bool is_for(const std::string& target, uint64_t term) const noexcept {
    return target == target_ && term == term_;
  }

  /// Returns true until the first shipment is written or has failed. A backup should wait for that,
  /// for only one that knows a shipment can be continued.
  bool is_starting() const noexcept {
    return is_starting_;
  }

  /// Returns since when the chain has waited for a backup, unless the lead has yet to look at
  /// `newest`, the time of the last backup. Returns 0 otherwise.
  time_us wants_backup_since(time_us newest) const noexcept {
    return newest == looked_at_ ? wants_backup_since_.load() : 0;
  }

private:
  using verb = admin::backup_step::verb;

  void run(const std::stop_token& stop);
  status prepare(std::shared_ptr<backup_target>& target, shipping_inputs& inputs);
  status begin();
  bool is_due(uint64_t beat) const;
  status ship(std::vector<beat_moment> moments);
  status cut(uint64_t beat, shipping_cut& out) override;
  status upload(shipment& out) override;
  void report(const status& done);
  status ask(verb what, const std::vector<node_id>& nodes, node_parts& out);

  const backup_context& context_;
  directory& dir_;
  step_asker ask_;
  std::string target_;
  uint64_t term_;
  median_clock clock_;
  kept_target kept_;
  shipper shipper_;
  std::stop_token stop_;

  uint64_t beat_ = 0;         ///< That of the current round.
  std::vector<node_id> busy_; ///< The nodes that had changes at its cut.
  bool has_gap_ = false;      ///< At that cut.
  bool is_failing_ = false;
  std::string failure_;
  std::chrono::steady_clock::time_point complete_at_; ///< When the target last had all changes.

  std::atomic<bool> is_starting_{true};
  std::atomic<time_us> looked_at_{-1};
  std::atomic<time_us> wants_backup_since_{0};
  std::jthread thread_; ///< It ends before the other members.
};

} // namespace parley
