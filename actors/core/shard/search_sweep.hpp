#pragma once

#include "actors/core/mail/actions.hpp"

#include <chrono>
#include <vector>

namespace parley::core {

/// Finds the conversations of one shard whose earlier messages are not indexed, so that they are
/// woken to do that (core/room/jobs/search_backfill.hpp). It makes one pass when this node begins
/// to lead the shard with search on, or when search is turned on. It waits a while for each
/// conversation to finish, which limits the number of jobs.
class search_sweep {
public:
  /// The token of its reads. It follows that of the expiry sweep.
  static constexpr uint64_t token = (uint64_t{13} << 60) + 2;

  explicit search_sweep(shard_id shard) : shard_(shard) {}

  /// Begins a pass if the level has changed. It is `none` on a node that does not lead.
  void follow(record::search_level level, moment now);

  void tick(moment now, actions& out);

  /// Takes the result of its read, and returns the conversations to wake.
  std::vector<conversation_id> answered(const rows& found, moment now);

  std::chrono::microseconds next_deadline() const noexcept {
    return next_at_;
  }

private:
  shard_id shard_;
  record::search_level level_ = record::search_level::none;
  bool is_reading_ = false;
  key_range rest_{};
  unsigned waits_ = 0; ///< For the first conversation of `rest_`.
  std::chrono::microseconds next_at_ = never;
};

} // namespace parley::core
