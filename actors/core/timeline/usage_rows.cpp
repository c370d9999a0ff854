#include "actors/core/timeline/usage_rows.hpp"

namespace parley::core::usage_rows {

day_t day_of_period(uint64_t period) noexcept {
  return static_cast<day_t>(period / (std::chrono::days{1} / limits::usage_period));
}

key open(const place& x, effect& to) {
  auto shard = shard_of(x.owner);
  to.put(keys::usage_due(shard, x.period, x.tenant), record::encode(record::counter{1}));
  return keys::usage_of_period(shard, x.tenant, x.part, x.period)
    .number(x.owner.low)
    .number(x.number);
}

void add(record::usage& sum, const record::usage& x) noexcept {
  sum.messages += x.messages;
  sum.message_bytes += x.message_bytes;
  sum.users += x.users;
  sum.active_users += x.active_users;
  sum.file_bytes += x.file_bytes;
  sum.service_file_bytes += x.service_file_bytes;
}

record::usage usage_in(const row& x) {
  return record::decode<record::usage>(x.value.bytes()).value_or(record::usage{});
}

void sums::add(const row& x) {
  auto [part, time] = keys::time_of_usage(x.key.bytes());
  auto value = usage_in(x);
  if (part != keys::usage_part::day)
    usage_rows::add(total, value);
  if (part != keys::usage_part::total)
    usage_rows::add(
      days[part == keys::usage_part::day ? static_cast<day_t>(time) : day_of_period(time)], value);
}

} // namespace parley::core::usage_rows
