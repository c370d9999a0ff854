#include "node/backup/metronome.hpp"

#include "persistence/backup/cluster/shipments.hpp"
#include "persistence/objects/pause.hpp"

namespace parley {

metronome::metronome(change_backlog& backlog, const median_clock& clock, uint64_t term)
    : backlog_(backlog), clock_(clock),
      thread_([this, term](const std::stop_token& stop) { run(term, stop); }) {
  // nop
}

void metronome::run(uint64_t term, const std::stop_token& stop) {
  constexpr time_us second = 1'000'000;
  for (auto last = clock_.now() / second;
       pause_for(std::chrono::microseconds{second - clock_.now() % second}, stop);) {
    auto now = clock_.now() / second;
    auto beat = backlog_.beat() + 1;
    if (beat > first_beat_of(term + 1))
      return;
    if (now == std::exchange(last, now))
      continue; // The clock was adjusted during the pause.
    backlog_.raise_beat(beat);
    std::lock_guard lock{mutex_};
    moments_.push_back({beat, now * second});
    if (moments_.size() > limits::unshipped_moments)
      moments_.pop_front();
    raised_.notify_all();
  }
}

std::vector<beat_moment> metronome::wait(uint64_t after, const std::stop_token& stop) {
  std::unique_lock lock{mutex_};
  raised_.wait(lock, stop,
               [this, after] { return !moments_.empty() && moments_.back().beat > after; });
  if (stop.stop_requested())
    return {};
  return {moments_.begin(), moments_.end()};
}

void metronome::forget_up_to(uint64_t beat) {
  std::lock_guard lock{mutex_};
  std::erase_if(moments_, [beat](const beat_moment& x) { return x.beat <= beat; });
}

} // namespace parley
