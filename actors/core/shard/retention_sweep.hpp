#pragma once

#include "actors/core/shard/sweep_pager.hpp"
#include "actors/core/timeline/retention.hpp"

#include <vector>

namespace parley::core {

/// Finds the conversations of one shard with messages that are over, so that rooms which
/// sleep are woken to let them go (core/room/retention_line.hpp), and those that have
/// housekeeping or a backfill to do. Goes through all of them, a page at a time, once in
/// limits::retention_sweep_every.
///
///   tick -> load: conversations -> load: how far they go -> `found`
class retention_sweep {
public:
  explicit retention_sweep(shard_id shard);

  /// This node leads the shard from now on, or does not.
  void lead(moment now) {
    pager_.lead(now);
  }

  void rest() {
    pager_.rest();
  }

  /// Reads the next page, if it is time.
  void tick(moment now, actions& out);

  /// Those of a page that are to be woken. `general`: what the deployment keeps.
  /// `upgrading`: backfills have to wait.
  std::vector<conversation_id> answered(const rows& found, const retention_rules& general,
                                        bool upgrading, moment now, actions& out);

  /// Whether this answers the sweep.
  static bool asked(uint64_t token) noexcept {
    return token >= first_token;
  }

  std::chrono::microseconds next_deadline() const noexcept {
    return pager_.next_deadline();
  }

private:
  std::vector<conversation_id> look_at(const std::vector<row>& rows, const retention_rules& general,
                                       bool upgrading, moment now, actions& out);
  std::vector<conversation_id> look_closer(const rows& found, const retention_rules& general,
                                           moment now);

  /// Beyond those of subscriptions.
  static constexpr uint64_t first_token = uint64_t{1} << 63;

  struct candidate {
    conversation_id id;
    record::conversation what;
  };

  sweep_pager pager_;
  std::vector<candidate> page_; ///< Of which it is asked how far they go.
};

} // namespace parley::core
