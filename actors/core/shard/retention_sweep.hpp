#pragma once

#include "actors/core/shard/sweep_pager.hpp"
#include "actors/core/timeline/retention.hpp"

#include <utility>
#include <vector>

namespace parley::core {

/// Finds the conversations of one shard with messages that are over, so that rooms which
/// sleep are woken to let them go (core/room/timeline/retention_line.hpp), and those that have
/// housekeeping or a backfill to do. It reads them a page at a time, once in
/// limits::retention_sweep_every: those that the catalog has as due, or all if the catalog is
/// incomplete or the deployment has limits for all conversations.
///
///   load: is the catalog complete? [-> load: entries] -> load: conversations -> load: their ends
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
  /// `format`: the one that all nodes have agreed on.
  std::vector<conversation_id> answered(const rows& found, const retention_rules& general,
                                        uint16_t format, moment now, actions& out);

  /// Returns true once for each round that has found the catalog incomplete.
  bool take_catalog_request() noexcept {
    return std::exchange(lacks_catalog_, false);
  }

  /// Whether this answers the sweep.
  static bool asked(uint64_t token) noexcept {
    return token >= first_token;
  }

  std::chrono::microseconds next_deadline() const noexcept {
    return pager_.next_deadline();
  }

private:
  /// What the current read is for.
  enum class stage : uint8_t { page, named_rows, ends };

  void begin_round(bool has_catalog, const retention_rules& general, moment now);
  void read_named(const std::vector<row>& entries, moment now, actions& out);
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

  shard_id shard_;
  sweep_pager pager_;
  stage stage_ = stage::page;
  bool reads_catalog_ = false;
  bool lacks_catalog_ = false;
  std::vector<candidate> page_; ///< Of which it is asked how far they go.
};

} // namespace parley::core
