#include "actors/core/webhooks/replay_walk.hpp"

#include "schema/codec.hpp"
#include "schema/limits/webhooks.hpp"

namespace parley::core {

void replay_walk::go_on(const webhook& hook) {
  if (hook.replays == 0 || busy_ || io_.now.steady < waits_until_)
    return;
  if (hook.replays != order_.replay) {
    order_ = {.webhook = hook.id, .since = hook.replay_since, .replay = hook.replays};
    unfinished_.set();
    page_.reset();
  }
  unfinished_ &= io_.led;
  if (unfinished_.none())
    return;
  if (!page_ || !unfinished_[shard_.value]) {
    shard_ = next_of(unfinished_, shard_);
    page_ = keys::conversations(shard_, {});
  }
  unanswered_.clear();
  read({query::of_row(keys::replays(shard_, hook.id)), {*page_, limits::webhook_page_rows}},
       &replay_walk::take_page);
}

/// After a failure the page is read again.
void replay_walk::read(std::vector<query> queries, void (replay_walk::*then)(const rows&)) {
  busy_ = true;
  io_.load(order_.webhook, std::move(queries), [this, then](const rows* found) {
    busy_ = false;
    if (found != nullptr)
      (this->*then)(*found);
    else
      waits_until_ = io_.now.steady + limits::webhook_shard_rest;
  });
}

void replay_walk::take_page(const rows& found) {
  for (auto& row : found.results[0])
    if (auto done = record::decode<record::counter>(row.value.bytes());
        done && done->value >= order_.replay)
      return void(unfinished_.reset(shard_.value));
  auto& page = found.results[1];
  next_.reset();
  if (page.size() == limits::webhook_page_rows)
    next_ = behind(page, *page_);
  std::vector<query> last;
  last.reserve(page.size());
  for (auto& row : page)
    last.push_back(
      {.range = keys::messages(keys::conversation_at_end(row.key.bytes()), 0, UINT64_MAX),
       .last = true});
  if (last.empty())
    return end_page();
  read(std::move(last), &replay_walk::order_rooms);
}

void replay_walk::order_rooms(const rows& last_messages) {
  for (auto& rows : last_messages.results) {
    auto stored = rows.empty() ? std::nullopt : wire::decode_server(rows.front().value);
    auto last = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
    if (last == nullptr || last->time < order_.since)
      continue;
    unanswered_.insert(last->conversation);
    io_.order(same_bits<event_source>(last->conversation), {place_order::verb::replay, order_});
  }
  waits_until_ = io_.now.steady + limits::webhook_shard_within;
  if (unanswered_.empty())
    end_page();
}

void replay_walk::take(const place_set_back& x) {
  if (unanswered_.erase(x.conversation) != 0 && unanswered_.empty())
    end_page();
}

void replay_walk::end_page() {
  waits_until_ = {};
  if (next_) {
    page_ = next_;
    return;
  }
  effect done;
  done.put(keys::replays(shard_, order_.webhook), record::encode(record::counter{order_.replay}));
  busy_ = true;
  io_.write(order_.webhook, shard_, std::move(done), [this](bool written) {
    busy_ = false;
    unfinished_[shard_.value] = !written;
  });
}

} // namespace parley::core
