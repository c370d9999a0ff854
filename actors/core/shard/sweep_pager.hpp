#pragma once

#include "actors/core/mail/actions.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Reads a range of one shard for a sweep: a page in limits::retention_page_every, and after the
/// last one a long pause. If a read gets no answer, its page is read again.
///
///   tick -> load -> `take` the page [-> `ask` more about it -> load] -> `turn`
class sweep_pager {
public:
  /// The tokens of its reads follow `first_token`.
  sweep_pager(shard_id shard, key_range all, std::chrono::microseconds pause, uint64_t first_token);

  /// This node leads the shard from now on. After `delay`, each shard begins at its own time of
  /// the hour. That is wall time, so without a delay no change of leaders postpones a sweep.
  void lead(moment now, std::chrono::microseconds delay = {});
  void rest();

  /// Reads the current page if it is time, and returns whether it was.
  bool tick(moment now, actions& out);

  /// Whether these are the rows of the last read.
  bool awaits(const rows& found) const noexcept {
    return found.token == token_ && found.code == ec::none;
  }

  bool is_at_start() const noexcept {
    return current_.from == all_.from;
  }

  /// The rest of this round reads `range`.
  void continue_with(key_range range, moment now);

  void take(const std::vector<row>& page);
  void ask(std::vector<query> queries, moment now, actions& out);
  void turn(moment now);

  std::chrono::microseconds next_deadline() const noexcept {
    return next_at_;
  }

private:
  shard_id shard_;
  key_range all_;
  std::chrono::microseconds pause_;
  uint64_t token_;
  key_range current_;
  std::optional<key_range> following_; ///< Nothing: the current page is the last.
  std::chrono::microseconds next_at_ = never;
};

} // namespace parley::core
