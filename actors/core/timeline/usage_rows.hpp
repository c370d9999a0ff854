#pragma once

#include "schema/limits/policy.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect.hpp"

#include <map>

// A tenant's usage is written where it changes, in the same append, so it is exact after any crash.
//
//   a room or an inbox --> its own row for the period --fold--> the shard's day, and its total
//
// No writer has to read a row, and none shares one. A reader adds up all three kinds in all shards.

namespace parley::core::usage_rows {

constexpr uint64_t period_of(time_us time) noexcept {
  return static_cast<uint64_t>(time / std::chrono::microseconds{limits::usage_period}.count());
}

/// Nobody writes the rows of earlier periods any more.
constexpr uint64_t first_open_period(time_us now) noexcept {
  return std::max<uint64_t>(period_of(now), 1) - 1;
}

day_t day_of_period(uint64_t period) noexcept;

/// Names a row of one owner. `number` differs from that of the owner's other rows.
struct place {
  uint64_t tenant = 0; ///< Its tenant_tag().
  keys::usage_part part = keys::usage_part::accounts;
  uint64_t period = 0;
  user_id owner;
  uint64_t number = 0;
};

/// Returns the key of a new row, and puts the row by which the fold finds it.
key open(const place& x, effect& to);

void add(record::usage& sum, const record::usage& x) noexcept;

record::usage usage_in(const row& x);

/// Rows of any shards, added up.
struct sums {
  record::usage total;
  std::map<day_t, record::usage> days;

  void add(const row& x);
};

} // namespace parley::core::usage_rows
