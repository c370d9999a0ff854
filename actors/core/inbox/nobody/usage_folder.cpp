#include "actors/core/inbox/nobody/usage_folder.hpp"

#include "actors/core/timeline/usage_rows.hpp"
#include "schema/limits/requests.hpp"
#include "schema/tenants.hpp"

#include <utility>

namespace parley::core {

namespace {

using keys::usage_part;

/// The results that one tenant has in the read of a fold.
enum folded_rows : uint8_t { of_rooms, of_inboxes, of_day, of_total, results_per_tenant };

void put_usage_sum(effect& to, const key& at, const std::vector<row>& before,
                   record::usage change) {
  for (auto& x : before)
    usage_rows::add(change, usage_rows::usage_in(x));
  to.put(at, change == record::usage{} ? frame{} : record::encode(change));
}

} // namespace

void usage_folder::take(const tenant_news& x) {
  if (std::exchange(is_working_, true))
    return;
  if (x.what.what == record::tenant_order::verb::fold_usage)
    return find_due();
  // An order that a slow link has kept must not touch a tenant that was made again.
  auto erase_if_deleting = [this, x](const rows& found) {
    is_working_ = false;
    for (size_t i = 0; found.code == ec::none && i < found.results[0].size(); ++i) {
      auto tenant = record::decode<record::tenant>(found.results[0][i].value.bytes());
      is_working_ = tenant && tenant->state == wire::tenant_state::deleting;
    }
    if (is_working_)
      erase_page(tenant_tag(x.what.tenant), x.confirms);
    else if (found.code == ec::none)
      state_.out->tell_relay(shard_of(x.confirms.conversation), x.confirms);
  };
  io_.load_elsewhere({query::of_row(keys::tenant(tenant_owner(x.what.tenant)))}, erase_if_deleting,
                     true);
}

void usage_folder::find_due() {
  auto due =
    keys::usage_due(shard_of(state_.id), usage_rows::first_open_period(state_.now.trusted()));
  io_.load({{due, limits::tenants_per_fold}}, [this](const rows& found) {
    auto& marks = found.results[0];
    is_working_ = !marks.empty();
    if (!is_working_)
      return;
    auto period = keys::period_of_usage_due(marks.front().key.bytes());
    std::vector<uint64_t> tenants;
    for (auto& x : marks)
      if (keys::period_of_usage_due(x.key.bytes()) == period)
        tenants.push_back(keys::seq_at_end(x.key.bytes()));
    read_due(period, tenants);
  });
}

void usage_folder::read_due(uint64_t period, const std::vector<uint64_t>& tenants) {
  auto shard = shard_of(state_.id);
  std::vector<query> queries;
  for (auto tenant : tenants) {
    for (auto part : {usage_part::messages, usage_part::accounts})
      queries.push_back({keys::with_prefix(keys::usage_of_period(shard, tenant, part, period)),
                         limits::usage_rows_per_fold});
    queries.push_back(
      query::of_row(keys::usage_of_day(shard, tenant, usage_rows::day_of_period(period))));
    queries.push_back(query::of_row(keys::usage(shard, tenant, usage_part::total)));
  }
  io_.load(std::move(queries), [this, period, tenants](const rows& found) {
    effect change;
    change.frees = true;
    for (size_t i = 0; i < tenants.size(); ++i)
      fold(period, tenants[i], std::span{found.results}.subspan(i * results_per_tenant), change);
    io_.commit_in_background(std::move(change), [this] { find_due(); });
  });
}

void usage_folder::fold(uint64_t period, uint64_t tenant, std::span<const std::vector<row>> found,
                        effect& to) const {
  auto shard = shard_of(state_.id);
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
void usage_folder::erase_page(uint64_t tenant, const outbox_confirmed& confirms) {
  auto shard = shard_of(state_.id);
  auto total = keys::usage(shard, tenant, usage_part::total);
  std::vector<query> queries{
    {{keys::usage(shard, tenant, usage_part::messages), total}, limits::page_rows},
    {keys::with_prefix(keys::usage(shard, tenant, usage_part::day)), limits::page_rows},
    query::of_row(total)};
  io_.load(std::move(queries), [this, shard, tenant, total, confirms](const rows& found) {
    effect change;
    change.frees = true;
    usage_rows::sums sums;
    for (auto& page : found.results)
      for (auto& x : page) {
        sums.add(x);
        change.erase(x.key);
        if (auto [part, period] = keys::time_of_usage(x.key.bytes()); part < usage_part::total)
          change.erase(keys::usage_due(shard, period, tenant));
      }
    if (auto kept = sums.total.service_file_bytes; kept != 0)
      change.put(total, record::encode(record::usage{.service_file_bytes = kept}));
    auto is_done = found.results[0].empty() && found.results[1].empty();
    io_.commit(std::move(change), [this, tenant, confirms, is_done] {
      is_working_ = !is_done;
      if (is_done)
        state_.out->tell_relay(shard_of(confirms.conversation), confirms);
      else
        erase_page(tenant, confirms);
    });
  });
}

} // namespace parley::core
