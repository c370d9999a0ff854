#include "actors/core/room/lookups.hpp"

#include "schema/codec.hpp"

namespace parley::core {

void lookups::load(std::vector<query> queries, continuation then) {
  ++loading_;
  ask(std::move(queries), {std::move(then), {}, 0, true});
  room_.out->loads.back().unconfirmed = true;
}

void lookups::load_elsewhere(std::vector<query> queries, continuation then, bool latest) {
  load(std::move(queries), std::move(then));
  waiting_[tokens_].may_fail = true;
  room_.out->loads.back().latest = latest;
  room_.out->loads.back().unconfirmed = false;
  room_.out->loads.back().group = map_group; // No replica takes it for a read of its own rows.
}

void lookups::look_elsewhere(std::vector<query> queries, continuation then, bool latest) {
  ask(std::move(queries), {.then = std::move(then), .from{}, .may_fail = true});
  room_.out->loads.back().partial = true;
  room_.out->loads.back().latest = latest;
  room_.out->loads.back().group = map_group;
}

void lookups::load_for(const waiting_request& x, std::vector<query> queries, continuation then) {
  if (queries.empty())
    return then({});
  ask(std::move(queries), {std::move(then), x.from, x.what.number});
}

void lookups::look_up(std::vector<query> queries, continuation then) {
  ask(std::move(queries), {std::move(then), {}});
}

void lookups::look_ahead(std::vector<query> queries, continuation then) {
  look_up(std::move(queries), std::move(then));
  room_.out->loads.back().unconfirmed = true;
}

void lookups::ask(std::vector<query> queries, pending x) {
  waiting_[++tokens_] = std::move(x);
  room_.out->loads.push_back({shard_of(room_.id), tokens_, std::move(queries)});
}

bool lookups::take(const rows& found) {
  auto at = waiting_.extract(found.token);
  if (at.empty())
    return false;
  loading_ -= at.mapped().holds_up;
  at.mapped().then(found);
  return true;
}

void lookups::fail(ec code) {
  for (auto& [token, x] : waiting_)
    if (x.from)
      room_.out->answer(x.from->session, x.request,
                        wire::encode_answer(x.request, wire::make_error(code)));
  waiting_.clear();
  loading_ = 0;
}

} // namespace parley::core
