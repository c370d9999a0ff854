#include "actors/core/timeline/audit_page.hpp"

#include "actors/core/timeline/shown_rows.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/operators.hpp"
#include "schema/rows/audit_rows.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

/// One more row than fits tells whether another page follows. A user's records are in one shard.
audit_page::audit_page(audit_filter x) : filter_(std::move(x)) {
  if (filter_.limit == 0 || filter_.limit > limits::audit_page_records)
    filter_.limit = limits::audit_page_records;
  auto until = filter_.until == 0 ? INT64_MAX : filter_.until;
  for (uint8_t i = 0; i < shard_count; ++i) {
    if (filter_.user && shard_of(filter_.user) != shard_id{i})
      continue;
    auto all = audit_rows::between({i}, filter_.tenant, filter_.since, until);
    queries.push_back({filter_.page.empty() ? all : audit_rows::behind(all, filter_.page),
                       filter_.user ? limits::audit_records_searched : filter_.limit + 1});
  }
}

void audit_page::add(const std::vector<std::vector<row>>& found) {
  queries.clear();
  entries_.empty() ? add_records(found) : add_names(found);
}

void audit_page::add_records(const std::vector<std::vector<row>>& found) {
  std::vector<const row*> all;
  for (auto& of_shard : found)
    for (auto& x : of_shard)
      all.push_back(&x);
  std::ranges::sort(all, {}, [](const row* x) { return audit_rows::id_of(x->key); });
  if (filter_.user && all.size() == limits::audit_records_searched)
    next_ = audit_rows::id_of(all.back()->key);
  for (auto x : all) {
    auto what = record::decode<record::audit>(x->value.bytes());
    if (!what || (filter_.user && what->user != filter_.user))
      continue;
    if (entries_.size() == filter_.limit) {
      next_ = entries_.back().id;
      break;
    }
    if (what->target.empty())
      queries.push_back(query::of_row(keys::account(what->user)));
    entries_.push_back({std::string{audit_rows::id_of(x->key)}, *std::move(what)});
  }
}

/// A tenant's key must not learn of another tenant's account that has the name by now.
void audit_page::add_names(const std::vector<std::vector<row>>& found) {
  auto result = found.begin();
  for (auto& [id, x, app_id] : entries_) {
    if (!x.target.empty())
      continue;
    auto name = in_hex(x.user);
    for (auto& each : *result++)
      if (auto account = record::decode<record::account>(each.value.bytes());
          account && account->closed == 0 && (x.tenant.empty() || account->tenant == x.tenant)) {
        name = account->name;
        app_id = app_id_of(*account);
      }
    x.target = "user " + name;
    if (x.actor.empty())
      x.actor = name;
  }
}

wire::audit_page audit_page::shown() const {
  wire::audit_page result{{}, next_};
  for (auto& [id, x, app_id] : entries_)
    result.records.push_back(
      {id, x.time, x.action, x.actor_kind, x.actor, x.tenant, x.target, x.detail, app_id});
  return result;
}

facts audit_page::describe() const {
  facts all;
  for (auto& [id, x, app_id] : entries_)
    all.push_back({"time",
                   fact::moment{x.time},
                   {{"action", x.action},
                    {"actor-kind", x.actor_kind},
                    {"actor", x.actor},
                    {"tenant", x.tenant},
                    {"target", x.target},
                    {"app-id", app_id},
                    {"detail", x.detail},
                    {"reason", x.reason},
                    {"id", to_hex(id)}}});
  facts result{{"records", fact::list{entries_.size()}, std::move(all)}};
  if (!next_.empty())
    result.emplace_back("next", to_hex(next_));
  return result;
}

} // namespace parley::core
