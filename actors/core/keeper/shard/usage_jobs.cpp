#include "actors/core/keeper/shard/usage_jobs.hpp"

#include "actors/core/timeline/usage_rows.hpp"
#include "schema/limits/policy.hpp"
#include "schema/limits/requests.hpp"
#include "schema/tenants.hpp"

#include <memory>
#include <span>

namespace parley::core {

namespace {

using keys::usage_part;
using results = std::span<const std::vector<row>>;

/// The results that one tenant has in the read of a sum.
enum summed_rows : uint8_t { of_rooms, of_inboxes, of_day, of_total, results_per_tenant };

/// Tenants that have rows of one period.
struct due_tenants {
  uint64_t period = 0;
  std::vector<uint64_t> tags{};
};

due_tenants first_due_among(const std::vector<row>& marks) {
  due_tenants result{keys::period_of_usage_due(marks.front().key.bytes())};
  for (auto& x : marks)
    if (keys::period_of_usage_due(x.key.bytes()) == result.period)
      result.tags.push_back(keys::seq_at_end(x.key.bytes()));
  return result;
}

std::vector<query> queries_of_sums(shard_id shard, const due_tenants& due) {
  std::vector<query> result;
  for (auto tenant : due.tags) {
    for (auto part : {usage_part::messages, usage_part::accounts})
      result.push_back({keys::with_prefix(keys::usage_of_period(shard, tenant, part, due.period)),
                        limits::usage_rows_per_fold});
    result.push_back(
      query::of_row(keys::usage_of_day(shard, tenant, usage_rows::day_of_period(due.period))));
    result.push_back(query::of_row(keys::usage(shard, tenant, usage_part::total)));
  }
  return result;
}

void put_usage_sum(effect& to, const key& at, const std::vector<row>& before,
                   record::usage change) {
  for (auto& x : before)
    usage_rows::add(change, usage_rows::usage_in(x));
  to.put(at, change == record::usage{} ? frame{} : record::encode(change));
}

void add_period(shard_id shard, uint64_t period, uint64_t tenant, results found, effect& to) {
  record::usage sum;
  for (auto& page : found.first(of_day))
    for (auto& x : page) {
      usage_rows::add(sum, usage_rows::usage_in(x));
      to.erase(x.key);
    }
  put_usage_sum(to, keys::usage_of_day(shard, tenant, usage_rows::day_of_period(period)),
                found[of_day], sum);
  put_usage_sum(to, keys::usage(shard, tenant, usage_part::total), found[of_total], sum);
  if (std::max(found[of_rooms].size(), found[of_inboxes].size()) < limits::usage_rows_per_fold)
    to.erase(keys::usage_due(shard, period, tenant));
}

/// The files of services outlive the tenant by their grace, and are subtracted then. So the total
/// keeps them.
void erase_usage(shard_id shard, uint64_t tenant, results found, effect& to) {
  usage_rows::sums sums;
  for (auto& page : found)
    for (auto& x : page) {
      sums.add(x);
      to.erase(x.key);
      if (auto [part, period] = keys::time_of_usage(x.key.bytes()); part < usage_part::total)
        to.erase(keys::usage_due(shard, period, tenant));
    }
  if (auto kept = sums.total.service_file_bytes; kept != 0)
    to.put(keys::usage(shard, tenant, usage_part::total),
           record::encode(record::usage{.service_file_bytes = kept}));
}

bool is_being_deleted(const std::vector<row>& found) {
  auto tenant =
    found.empty() ? std::nullopt : record::decode<record::tenant>(found.front().value.bytes());
  return tenant && tenant->state == wire::tenant_state::deleting;
}

} // namespace

job sum_usage(shard_id shard, time_us now) {
  constexpr std::string_view finding = "find ended periods";
  auto due = std::make_shared<due_tenants>();
  auto marks = keys::usage_due(shard, usage_rows::first_open_period(now));
  job_step find{finding,
                [due](step_input in) {
                  if (in.found[0].empty())
                    return progress::finished();
                  *due = first_due_among(in.found[0]);
                  return progress::next_step();
                },
                [marks](auto&) { return std::vector<query>{{marks, limits::tenants_per_fold}}; }};
  job_step add{"add them up",
               [shard, due, finding](step_input in) {
                 for (size_t i = 0; i < due->tags.size(); ++i)
                   add_period(shard, due->period, due->tags[i],
                              results{in.found}.subspan(i * results_per_tenant), in.host.changes());
                 in.cursor.done += due->tags.size();
                 return progress::go_to(finding);
               },
               [shard, due](auto&) { return queries_of_sums(shard, *due); }};
  return {.kind = record::job_kind::sum_usage,
          .of = "shard " + std::to_string(shard.value),
          .uses_reserve = true,
          .resumes = false,
          .steps = {std::move(find), std::move(add)}};
}

/// An order that a slow link has kept must not touch a tenant that was created again.
job delete_usage(shard_id shard, const std::string& tenant) {
  auto tag = tenant_tag(tenant);
  job_step check{
    "check the tenant",
    [](step_input in) {
      return is_being_deleted(in.found[0]) ? progress::next_step() : progress::finished();
    },
    [at = keys::tenant(tenant_owner(tenant))](auto&) { return std::vector{query::of_row(at)}; },
    true};
  auto reads = [shard, tag](const record::job&) {
    auto total = keys::usage(shard, tag, usage_part::total);
    return std::vector<query>{
      {{keys::usage(shard, tag, usage_part::messages), total}, limits::page_rows},
      {keys::with_prefix(keys::usage(shard, tag, usage_part::day)), limits::page_rows},
      query::of_row(total)};
  };
  auto erase = [shard, tag](step_input in) {
    erase_usage(shard, tag, in.found, in.host.changes());
    return in.found[0].empty() && in.found[1].empty() ? progress::next_step() : progress::again();
  };
  return {.kind = record::job_kind::delete_usage,
          .number = tag,
          .of = "shard " + std::to_string(shard.value),
          .tenant = tenant,
          .uses_reserve = true,
          .resumes = false,
          .steps = {std::move(check), {"delete its usage", erase, reads}}};
}

} // namespace parley::core
