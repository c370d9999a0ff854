#pragma once

#include "actors/core/mail/actions.hpp"
#include "schema/limits/operators.hpp"
#include "schema/rows/audit_rows.hpp"
#include "schema/rows/catalog.hpp"

#include <chrono>

namespace parley::core {

/// Reads a shard's oldest audit record, and the earliest expiry of its API keys.
class expiry_sweep {
public:
  /// The token of its reads. It follows that of the usage sweep.
  static constexpr uint64_t token = (uint64_t{13} << 60) + 1;

  explicit expiry_sweep(shard_id shard) : shard_(shard) {}

  /// This node leads the shard from now on, or does not.
  void lead(moment now) noexcept {
    look_at_ = now.steady + limits::expiry_sweep_every;
  }

  void rest() noexcept {
    look_at_ = never;
    first_key_expiry_ = 0;
  }

  /// The clock of a node for development has moved.
  void look_now(moment now) noexcept {
    look_at_ = now.steady;
  }

  void tick(moment now, actions& out) {
    if (now.steady < look_at_)
      return;
    lead(now);
    out.loads.push_back(
      {shard_,
       token,
       {{audit_rows::between(shard_, {}, 0, INT64_MAX), 1}, {catalog::key_expiries(shard_), 1}}});
  }

  /// Takes the result of its read. Returns true if an audit record is older than `before`.
  bool take(const rows& x, time_us before) {
    if (x.code != ec::none || look_at_ == never)
      return false;
    auto& oldest = x.results[0];
    first_key_expiry_ = x.results[1].empty() ? 0 : catalog::time_of(x.results[1].front().key);
    return !oldest.empty() && oldest.front().key < audit_rows::between(shard_, {}, 0, before).to;
  }

  /// Returns 0 if no key expires, or if that is not known yet.
  time_us first_key_expiry() const noexcept {
    return first_key_expiry_;
  }

  std::chrono::microseconds next_deadline() const noexcept {
    return look_at_;
  }

private:
  shard_id shard_;
  std::chrono::microseconds look_at_ = never;
  time_us first_key_expiry_ = 0;
};

} // namespace parley::core
