#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/core/timeline/usage_rows.hpp"

namespace parley::core {

/// Looks once in a period whether a shard has usage rows that are to be added up
/// (core/keeper/shard/usage_jobs.hpp).
class usage_sweep {
public:
  /// The token of its reads. It lies between those of the contact sweep and of the timers.
  static constexpr uint64_t token = uint64_t{13} << 60;

  explicit usage_sweep(shard_id shard) : shard_(shard) {}

  /// This node leads the shard from now on, or does not.
  void lead(moment now) noexcept {
    look_at_ = now.steady + limits::usage_period;
  }

  void rest() noexcept {
    look_at_ = never;
  }

  void tick(moment now, actions& out) {
    if (now.steady < look_at_)
      return;
    lead(now);
    out.loads.push_back(
      {shard_,
       token,
       {{keys::usage_due(shard_, usage_rows::first_open_period(now.trusted())), 1}}});
  }

  static bool has_found(const rows& x) noexcept {
    return x.code == ec::none && !x.results.front().empty();
  }

  std::chrono::microseconds next_deadline() const noexcept {
    return look_at_;
  }

private:
  shard_id shard_;
  std::chrono::microseconds look_at_ = never;
};

} // namespace parley::core
