#include "actors/core/webhooks/dispatcher_io.hpp"

#include "schema/identity.hpp"
#include "schema/limits/webhooks.hpp"

namespace parley::core {

namespace {

template <class Map, class Answer>
void follow(Map& waiting, uint64_t token, const Answer& answer) {
  if (auto found = waiting.extract(token))
    found.mapped().then(answer);
}

} // namespace

void dispatcher_io::load(webhook_id of, std::vector<query> queries, after_load then) {
  loads_[++tokens_] = {of, now.steady + limits::webhook_shard_within, std::move(then)};
  auto group = keys::group_of(queries.front().range.from);
  out->loads.push_back({group, tokens_, std::move(queries)});
}

void dispatcher_io::load_latest(const key& at, after_load then) {
  load_elsewhere({}, {query::of_row(at)}, std::move(then));
  out->loads.back().latest = true;
}

void dispatcher_io::load_elsewhere(webhook_id of, std::vector<query> queries, after_load then) {
  load(of, std::move(queries), std::move(then));
  out->loads.back().group = map_group;
}

void dispatcher_io::write(webhook_id of, shard_id shard, effect what,
                          std::function<void(bool)> then) {
  writes_[++tokens_] = {of, now.steady + limits::webhook_shard_within, std::move(then)};
  out->inboxes.push_back({nobody_in(shard), dispatcher_rows{tokens_, std::move(what)}});
}

void dispatcher_io::post(const webhook& to, std::string body,
                         std::function<void(const http_result&)> then) {
  posts_[++tokens_] = {to.id, never, std::move(then)};
  out->posts.push_back(make_post(tokens_, to, std::move(body), now.wall));
}

void dispatcher_io::order(event_source room, place_order what) const {
  out->rooms.push_back({same_bits<conversation_id>(room), what});
}

void dispatcher_io::command(shard_id shard, command_body what) const {
  out->inboxes.push_back({nobody_in(shard), parley::command{0, std::move(what)}});
}

void dispatcher_io::take(rows& x) {
  follow(loads_, x.token, x.code == ec::none ? &x : nullptr);
}

void dispatcher_io::take(const rows_written& x) {
  follow(writes_, x.token, true);
}

void dispatcher_io::take(const http_result& x) {
  follow(posts_, x.number, x);
}

void dispatcher_io::expire() {
  while (!loads_.empty() && loads_.begin()->second.until <= now.steady)
    follow(loads_, loads_.begin()->first, nullptr);
  while (!writes_.empty() && writes_.begin()->second.until <= now.steady)
    follow(writes_, writes_.begin()->first, false);
}

void dispatcher_io::forget(webhook_id of) {
  auto is_of = [of](const auto& x) { return x.second.of == of; };
  std::erase_if(loads_, is_of);
  std::erase_if(writes_, is_of);
  std::erase_if(posts_, is_of);
}

shard_id next_of(const shard_set& all, shard_id last) {
  do
    last.value = (last.value + 1) % shard_count;
  while (!all[last.value]);
  return last;
}

} // namespace parley::core
