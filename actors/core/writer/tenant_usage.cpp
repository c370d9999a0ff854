#include "actors/core/writer/tenant_usage.hpp"

#include "actors/core/base/page.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// One scan has all kinds of rows of a shard, so it sees each fold as a whole or not at all.
void read_usage_ranges(writer_io& io, std::vector<key_range> ranges, usage_rows::sums so_far,
                       usage_taker then) {
  std::vector<query> queries;
  queries.reserve(ranges.size());
  for (auto& range : ranges)
    queries.push_back({range, limits::usage_rows_per_read});
  auto take = [&io, ranges = std::move(ranges), sums = std::move(so_far),
               then = std::move(then)](const rows& found) mutable {
    if (found.code != ec::none)
      return then(std::nullopt);
    std::vector<key_range> rest;
    for (size_t i = 0; i < ranges.size(); ++i) {
      for (auto& row : found.results[i])
        sums.add(row);
      if (found.results[i].size() == limits::usage_rows_per_read)
        rest.push_back(behind(found.results[i], ranges[i]));
    }
    rest.empty() ? then(sums) : read_usage_ranges(io, std::move(rest), std::move(sums), then);
  };
  io.load_elsewhere(std::move(queries), std::move(take), true);
}

uint64_t not_negative(int64_t x) noexcept {
  return static_cast<uint64_t>(std::max<int64_t>(x, 0));
}

void set_levels(wire::usage_figures& out, const record::usage& x) {
  out.users = users_in(x);
  out.file_bytes = file_bytes_in(x);
  out.stored_bytes = out.file_bytes + not_negative(x.message_bytes);
}

facts facts_of_usage(const wire::usage_figures& x) {
  return {{"users", x.users},
          {"active-users", x.active_users},
          {"messages", x.messages},
          {"stored-bytes", fact::bytes{x.stored_bytes}},
          {"file-bytes", fact::bytes{x.file_bytes}}};
}

} // namespace

void read_usage(writer_io& io, uint64_t tenant, day_t first, usage_taker then) {
  std::vector<key_range> ranges;
  ranges.reserve(shard_count);
  for (uint8_t i = 0; i < shard_count; ++i)
    ranges.push_back({keys::usage({i}, tenant, keys::usage_part::messages),
                      keys::usage_of_day({i}, tenant, first).byte(0)});
  read_usage_ranges(io, std::move(ranges), {}, std::move(then));
}

void read_account_usage(writer_io& io, uint64_t tenant, usage_taker then) {
  std::vector<key_range> ranges;
  ranges.reserve(shard_count);
  for (uint8_t i = 0; i < shard_count; ++i)
    ranges.push_back({keys::usage({i}, tenant, keys::usage_part::accounts),
                      keys::usage({i}, tenant, keys::usage_part::day)});
  read_usage_ranges(io, std::move(ranges), {}, std::move(then));
}

uint64_t users_in(const record::usage& x) noexcept {
  return not_negative(x.users);
}

uint64_t file_bytes_in(const record::usage& x) noexcept {
  return not_negative(x.file_bytes + x.service_file_bytes);
}

/// The levels before the month are the total without the changes since. Another node's clock may
/// be a day ahead, so later days count as today.
usage_report::usage_report(const record::tenant& tenant, month which, day_t today,
                           usage_rows::sums sums)
    : quotas_(tenant.quotas) {
  shown_.tenant = texts_.emplace_back(tenant.name);
  shown_.month = texts_.emplace_back(in_utc(beginning_of(which.first), "%Y-%m"));
  shown_.counting = !tenant.metered;
  auto level = sums.total;
  std::map<day_t, record::usage> days;
  for (auto at = sums.days.lower_bound(which.first); at != sums.days.end(); ++at) {
    auto& x = at->second;
    usage_rows::add(level,
                    {0, -x.message_bytes, -x.users, 0, -x.file_bytes, -x.service_file_bytes});
    usage_rows::add(days[today < which.end ? std::min(at->first, today) : at->first], x);
  }
  auto& all = shown_.figures;
  for (auto day = which.first; day < which.end && day <= today; ++day) {
    auto& x = days[day];
    usage_rows::add(level, x);
    set_levels(all, level);
    all.active_users += not_negative(x.active_users);
    all.messages += not_negative(x.messages);
    auto& shown = shown_.days.emplace_back(
      wire::usage_day{texts_.emplace_back(in_utc(beginning_of(day), "%Y-%m-%d")), all});
    shown.figures.messages = not_negative(x.messages);
  }
}

facts usage_report::describe() const {
  facts result{{"tenant", shown_.tenant}, {"month", shown_.month}};
  std::ranges::move(facts_of_usage(shown_.figures), std::back_inserter(result));
  if (shown_.counting)
    result.emplace_back("counting", true);
  if (quotas_.users != 0)
    result.emplace_back("max-users", quotas_.users);
  if (quotas_.file_bytes != 0)
    result.emplace_back("max-file-bytes", fact::bytes{quotas_.file_bytes});
  if (quotas_.messages_per_minute != 0)
    result.emplace_back("max-messages-per-minute", quotas_.messages_per_minute);
  fact days{"days", fact::list{shown_.days.size()}};
  for (auto& x : shown_.days)
    days.facts.emplace_back("day", x.day, facts_of_usage(x.figures));
  result.push_back(std::move(days));
  return result;
}

} // namespace parley::core
