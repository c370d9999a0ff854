#include "actors/core/keeper/tokens/token_owners.hpp"

#include "schema/limits/engine.hpp"

#include <algorithm>

namespace parley::core {

namespace {

token_id token_in(const token_news& x) {
  return x.what.token;
}

} // namespace

/// A row that is not confirmed comes again.
void token_owners::take(const token_news& x) {
  if (waiting_.size() >= limits::backlog)
    return;
  waiting_.push_back(x);
  if (std::ranges::count(waiting_, x.what.token, token_in) == 1)
    read_owner(x);
}

void token_owners::read_owner(const token_news& x) {
  io_.load({query::of_row(keys::token_owner(x.what.token))},
           [this, x](const rows& found) { decide(x, found.results[0]); });
}

void token_owners::decide(const token_news& x, const std::vector<row>& found) {
  using verb = record::token_claim::verb;
  auto& news = x.what;
  auto owner =
    found.empty() ? std::nullopt : record::decode<record::token_claim>(found[0].value.bytes());
  auto is_of_owner = owner && owner->user == news.user && owner->device == news.device;
  auto is_later = !owner || news.since > owner->since;
  effect change;
  std::vector<record::outbox> orders;
  if (news.what == verb::release) {
    if (owner && is_of_owner && news.since >= owner->since)
      change.erase(keys::token_owner(news.token));
  } else {
    if (is_later)
      change.put(keys::token_owner(news.token), record::encode(news));
    if (owner && !is_of_owner)
      (orders.emplace_back().claim = is_later ? *owner : news).what = verb::drop;
  }
  auto tell_relay = put_outbox(state_, std::move(orders), change);
  io_.commit(std::move(change), [this, x, tell_relay] {
    tell_relay();
    state_.out->tell_relay(shard_of(x.conversation),
                           outbox_confirmed{x.conversation, x.version, state_.id});
    waiting_.erase(std::ranges::find(waiting_, x.what.token, token_in));
    if (auto next = std::ranges::find(waiting_, x.what.token, token_in); next != waiting_.end())
      read_owner(*next);
  });
}

} // namespace parley::core
