#pragma once

#include "actors/core/mail/actions.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Finds the rooms and inboxes of one shard whose timers are due (core/timeline/timer_rows.hpp), so
/// that those which sleep are woken. It keeps only the next time in memory, and reads nothing
/// before that. An owner that is awake fires its own timers, and hands the next one over when it
/// ends.
///
///   lead, expect --> the next time --> load: due rows, and the one behind them --> `answered`
class timer_watch {
public:
  explicit timer_watch(shard_id shard) : shard_(shard) {
    // nop
  }

  /// This node leads the shard from now on, or does not.
  void lead(moment now);
  void rest();

  /// An owner that is no longer awake has a timer at this time.
  void expect(time_us at, moment now);

  /// Reads the rows that are due, if it is time.
  void tick(moment now, actions& out);

  /// Returns the owners that are to be woken, at most limits::timer_wakes_per_second in a second.
  std::vector<keys::timer_owner> answered(const rows& found, moment now);

  /// Returns true if the token is that of one of its reads.
  static bool asked(uint64_t token) noexcept {
    return token >= first_token;
  }

  std::chrono::microseconds next_deadline() const noexcept {
    return look_at_;
  }

private:
  /// Beyond those of the contact sweep.
  static constexpr uint64_t first_token = uint64_t{7} << 61;

  void plan(moment now);

  shard_id shard_;
  uint64_t token_ = first_token;
  std::optional<key> next_;    ///< No row before this key needs a look.
  std::optional<key> reading_; ///< Where the read begins that has no answer yet.
  std::chrono::microseconds not_before_{};
  std::chrono::microseconds look_at_ = never;
};

} // namespace parley::core
