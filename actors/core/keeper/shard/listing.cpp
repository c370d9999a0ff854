#include "actors/core/keeper/shard/listing.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/timeline/case_facts.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "actors/core/writer/spread_reads.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <memory>

namespace parley::core {

namespace {

/// Returns nobody after the last shard.
user_id start_of_next_shard(user_id in) {
  auto shard = shard_of(in).value + 1u;
  return shard < shard_count ? user_id{uint64_t{shard} << 58, 0} : user_id{};
}

user_id next_after(const spread_page& x) {
  return x.more ? keys::user_at_end(x.rows.back().key.bytes()) : user_id{};
}

} // namespace

void listing::read_catalog(catalog_page page, const page_taker& then) {
  if (page.queries.empty())
    return then(page.rows, page.next ? page.next : start_of_next_shard(state_.id));
  auto queries = page.queries;
  io_.load(std::move(queries), [this, page = std::move(page), then](const rows& found) mutable {
    page.add(found.results);
    read_catalog(std::move(page), then);
  });
}

void listing::read_page(const waiting_request& x, keys::entry_kind kind, user_id after, size_t most,
                        const page_taker& then) {
  auto of_users = kind == keys::entry_kind::user;
  if (x.from->tenant.empty()) {
    auto topic = of_users                         ? catalog::topic::users
                 : kind == keys::entry_kind::room ? catalog::topic::rooms
                                                  : catalog::topic::chats;
    return read_catalog({shard_of(after), topic, after, most}, then);
  }
  auto tenant = tenant_owner(x.from->tenant);
  read_spread(io_, x, keys::entries_prefix(tenant, kind), keys::tenant_entry(tenant, kind, after),
              most, [this, x, of_users, then](const spread_page& entries) {
                std::vector<query> queries;
                for (auto& entry : entries.rows) {
                  auto at = entry.key.bytes();
                  queries.push_back(
                    query::of_row(of_users ? keys::account(keys::user_at_end(at))
                                           : keys::conversation(keys::conversation_at_end(at))));
                }
                read_anywhere(io_, x, std::move(queries),
                              [then, next = next_after(entries)](const rows& found) {
                                std::vector<row> all;
                                for (auto& one : found.results)
                                  all.insert(all.end(), one.begin(), one.end());
                                then(all, next);
                              });
              });
}

void listing::decide(const waiting_request& x, const wire::list_accounts& body) {
  read_page(x, keys::entry_kind::user, body.after, rows_of_page(body.limit),
            [this, x](const std::vector<row>& found, user_id next) {
              std::deque<record::account> read;
              wire::accounts_page page{{}, next};
              for (auto& row : found) {
                auto account = record::decode<record::account>(row.value.bytes());
                if (!account || account->closed != 0 || account->tenant != x.from->tenant)
                  continue;
                auto& known = read.emplace_back(*std::move(account));
                auto until = known.locked_until > state_.now.trusted() ? known.locked_until : 0;
                page.accounts.push_back(
                  {keys::user_at_end(row.key.bytes()), known.name,
                   known.role == record::role::service, known.created, known.last_seen,
                   known.locked_by_app || until != 0, app_id_of(known), known.confined,
                   known.directory, until, known.locked_by_app, known.tenant, known.rights,
                   known.deactivated, known.moderator, known.is_self_registered()});
              }
              io_.answer_from_memory(x, std::move(page));
            });
}

void listing::decide(const waiting_request& x, const wire::list_rooms& body) {
  list_conversations(x, body, false);
}

void listing::decide(const waiting_request& x, const wire::list_chats& body) {
  list_conversations(x, body, true);
}

void listing::list_conversations(const waiting_request& x, const wire::list_rooms& body,
                                 bool direct) {
  read_page(x, direct ? keys::entry_kind::chat : keys::entry_kind::room,
            same_bits<user_id>(body.after), rows_of_page(body.limit),
            [this, x, direct](const std::vector<row>& found, user_id next) {
              std::deque<record::conversation> read;
              wire::rooms_page page{{}, same_bits<conversation_id>(next)};
              for (auto& row : found) {
                auto room = record::decode<record::conversation>(row.value.bytes());
                if (!room || room->created == 0 || room->deleted || room->deletion != 0
                    || room->tenant != x.from->tenant
                    || (room->kind == wire::conversation_kind::direct) != direct
                    || (!direct && room->title.empty())) // That of a service's broadcasts has none.
                  continue;
                page.rooms.push_back(room_of(keys::conversation_at_end(row.key.bytes()),
                                             read.emplace_back(*std::move(room)), true));
              }
              io_.answer_from_memory(x, std::move(page));
            });
}

void listing::decide(const waiting_request& x, const wire::list_tenants& body) {
  read_spread(io_, x, keys::tenants_prefix(), keys::tenant(body.after), rows_of_page(body.limit),
              [this, x](const spread_page& found) {
                std::deque<record::tenant> read;
                wire::tenants_page page{{}, next_after(found)};
                for (auto& row : found.rows)
                  if (auto tenant = record::decode<record::tenant>(row.value.bytes()))
                    page.tenants.push_back(shown_tenant(read.emplace_back(*std::move(tenant))));
                io_.answer_from_memory(x, std::move(page));
              });
}

void listing::execute(uint64_t ticket, const list_cases& x) {
  struct tally {
    size_t count = 0;
    std::multimap<time_us, fact> oldest;
  };
  auto cases = std::make_shared<tally>();
  auto look_at = [this, x, cases](const std::vector<row>& page) {
    for (auto& row : page) {
      auto at = row.key.bytes();
      auto known = record::decode<record::report_case>(row.value.bytes());
      if (!known || known->until <= state_.now.trusted()
          || (!x.tenant.empty() && known->tenant != x.tenant)
          || (!x.decided && known->decision != record::case_decision::open))
        continue;
      ++cases->count;
      cases->oldest.emplace(known->opened,
                            summary_of(keys::conversation_at_end(at.substr(0, owner_bytes)),
                                       keys::seq_at_end(at), *known));
      if (cases->oldest.size() > rows_of_page(x.limit))
        cases->oldest.erase(std::prev(cases->oldest.end()));
    }
  };
  io_.read_pages(keys::cases(shard_of(state_.id)), look_at, [this, ticket, cases] {
    fact result{"cases", fact::list{cases->count}};
    for (auto& [opened, summary] : cases->oldest)
      result.facts.push_back(std::move(summary));
    state_.out->outcomes.push_back({ticket, ec::none, {std::move(result)}});
  });
}

} // namespace parley::core
