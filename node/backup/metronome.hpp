#pragma once

#include "node/backup/median_clock.hpp"
#include "persistence/backup/change_backlog.hpp"
#include "schema/backup.hpp"

#include <condition_variable>
#include <thread>

namespace parley {

/// Raises the beat at each full second, on a thread of its own, and remembers those moments until
/// they are shipped. It stops once a later leader of shard 0 has raised the beat.
class metronome {
public:
  metronome(change_backlog& backlog, const median_clock& clock, uint64_t term);

  /// Waits for a higher beat than `after`, and returns the moments that are not shipped. Returns
  /// none after `stop`.
  std::vector<beat_moment> wait(uint64_t after, const std::stop_token& stop);

  void forget_up_to(uint64_t beat);

private:
  void run(uint64_t term, const std::stop_token& stop);

  change_backlog& backlog_;
  const median_clock& clock_;
  std::mutex mutex_;
  std::condition_variable_any raised_;
  std::deque<beat_moment> moments_;
  std::jthread thread_; ///< It ends before the other members.
};

} // namespace parley
