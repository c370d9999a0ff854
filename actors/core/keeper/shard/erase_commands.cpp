#include "actors/core/keeper/shard/erase_commands.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/jobs/orders.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <memory>
#include <set>

namespace parley::core {

namespace {

bool is_news_for(const record::outbox& x, user_id user) {
  return std::ranges::count(x.members, user, &record::membership::user) != 0
         || std::ranges::count(x.invited, user) != 0;
}

bool counts(const row& x, const count_erasures& which) {
  auto order = record::decode<record::outbox>(x.value.bytes());
  return order && is_erasure(*order)
         && (!which.conversation || order->conversation == which.conversation)
         && (!which.user || may_be_about(*order, which.user));
}

} // namespace

void erase_commands::execute(uint64_t ticket, const erase_unlisted& x) {
  auto order_page = [this, x](const std::vector<row>& page) {
    std::set<conversation_id> found;
    for (auto& row : page)
      if (auto news = record::decode<record::outbox>(row.value.bytes());
          news && is_news_for(*news, x.user))
        found.insert(news->conversation);
    post(state_, io_, wipes_in({found.begin(), found.end()}, all_words_of(x.user, x.since)));
  };
  io_.read_pages(keys::outbox(shard_of(state_.id)), order_page, [this, ticket] {
    effect mark;
    state_.mark_for_purge(mark);
    io_.commit(std::move(mark),
               [this, ticket] { state_.out->outcomes.push_back({ticket, ec::none}); });
  });
}

/// The ban is durable before the keepers are read: nobody becomes one in between.
void erase_commands::execute(const command& order, const erase_file& x) {
  auto ticket = order.ticket;
  auto file = file_ref::of(x.hash, 0);
  if (!file)
    return state_.out->outcomes.push_back({ticket, ec::malformed});
  auto shard = shard_of(state_.id);
  effect ban;
  ban.put(keys::banned_file(shard, file->id()),
          record::encode(record::counter{static_cast<uint64_t>(state_.now.wall)}));
  record::wipe what{.by = std::string{service_name}, .until = wire::for_ever, .file = x.hash};
  io_.commit(io_.audited(order, std::move(ban)),
             [this, ticket, what, keepers = keys::keepers(shard, file->id())] {
               order_keepers(ticket, what, keepers);
             });
}

void erase_commands::order_keepers(uint64_t ticket, const record::wipe& what, key_range keepers) {
  auto count = std::make_shared<size_t>(0);
  auto order_page = [this, what, count](const std::vector<row>& page) {
    std::vector<record::outbox> rows;
    for (auto some : parts_of(page, limits::page_rows)) {
      auto& order = rows.emplace_back().wipe = what;
      for (auto& row : some)
        order.users.push_back(keys::user_at_end(row.key.bytes()));
    }
    *count += page.size();
    post(state_, io_, std::move(rows));
  };
  io_.read_pages(keepers, order_page, [this, ticket, count] { report(ticket, "keepers", *count); });
}

/// Once all that was written is durable, and this node is known to lead.
void erase_commands::report(uint64_t ticket, std::string_view what, size_t count) {
  io_.commit({}, [this, ticket, what, count] {
    state_.out->outcomes.push_back({ticket, ec::none, {{what, count}}});
  });
}

void erase_commands::execute(uint64_t ticket, const count_erasures& x) {
  auto count = std::make_shared<size_t>(0);
  auto count_page = [count, x](const std::vector<row>& page) {
    for (auto& row : page)
      *count += counts(row, x);
  };
  io_.read_pages(keys::outbox(shard_of(state_.id)), count_page,
                 [this, ticket, count] { report(ticket, "erasures", *count); });
}

void erase_commands::execute(uint64_t ticket, const repeat_wipe& x) {
  auto order = record::decode<record::outbox>(x.order);
  if (!order)
    return state_.out->outcomes.push_back({ticket, ec::malformed});
  post(state_, io_, wipes_in(order->wiped, order->wipe));
  report(ticket, "conversations", order->wiped.size());
}

} // namespace parley::core
