#include "actors/core/keeper/shard/audit_trail.hpp"

#include "actors/core/jobs/steps.hpp"
#include "actors/core/writer/spread_reads.hpp"
#include "schema/identity.hpp"
#include "schema/rows/audit_rows.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace parley::core {

namespace {

/// Records of one step are some microseconds apart.
time_us end_of_earlier_tenant(const std::vector<row>& receipt) {
  constexpr time_us margin = 1000;
  auto found =
    receipt.empty() ? std::nullopt : record::decode<record::erasure>(receipt[0].value.bytes());
  return found ? std::max(found->deletion, found->requested) + margin : 0;
}

} // namespace

/// A tenant's own key does not see the records of an earlier tenant of that name.
void audit_trail::decide(const waiting_request& x, const wire::list_audit_records& body) {
  auto& own = x.from->tenant;
  if (!body.user.empty() && !body.tenant.empty() && own.empty())
    return io_.refuse(
      x, {ec::malformed, "with 'user', name the tenant in Parley-Tenant or the login"});
  audit_filter filter{own.empty() ? std::string{body.tenant} : own,
                      body.since,
                      body.until,
                      std::string{body.page},
                      body.limit,
                      body.user.empty() ? user_id{} : user_of(*normalize_name(body.user))};
  if (!x.from->bound)
    return read(x, audit_page{std::move(filter)});
  read_anywhere(io_, x, {query::of_row(keys::erasure_receipt(tenant_owner(own)))},
                [this, x, filter](const rows& found) mutable {
                  filter.since = std::max(filter.since, end_of_earlier_tenant(found.results[0]));
                  read(x, audit_page{std::move(filter)});
                });
}

void audit_trail::read(const waiting_request& x, audit_page page) {
  if (page.queries.empty())
    return io_.answer_from_memory(x, page.shown());
  auto queries = page.queries;
  read_anywhere(io_, x, std::move(queries),
                [this, x, page = std::move(page)](const rows& found) mutable {
                  page.add(found.results);
                  read(x, std::move(page));
                });
}

/// A command such as a trace names a user without reading the account, which lies in this shard.
void audit_trail::execute(const command& order, const store_audit_record&) {
  auto what = order.audit ? *order.audit : record::audit{};
  io_.load({query::of_row(keys::account(what.user))},
           [this, what, ticket = order.ticket](const rows& found) mutable {
             for (auto& row : found.results[0])
               if (auto account = record::decode<record::account>(row.value.bytes());
                   account && what.tenant.empty())
                 what.tenant = account->tenant;
             if (!what.action.empty())
               io_.write_droppable(io_.audited(what, {}));
             io_.commit({}, [this, ticket] { state_.out->outcomes.push_back({ticket}); });
           });
}

job expire_audit_records(shard_id shard, time_us before) {
  auto erase_page = [](job_host& host, const std::vector<row>& page) {
    for (auto& x : page) {
      auto what = record::decode<record::audit>(x.value.bytes()).value_or(record::audit{});
      audit_rows::erase(x.key, what.tenant, host.changes());
    }
  };
  return {.kind = record::job_kind::expire_audit,
          .of = "shard " + std::to_string(shard.value),
          .uses_reserve = true,
          .resumes = false,
          .steps = {for_each_page("delete old records", audit_rows::between(shard, {}, 0, before),
                                  erase_page)}};
}

} // namespace parley::core
