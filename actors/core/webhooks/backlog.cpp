#include "actors/core/webhooks/backlog.hpp"

#include "schema/limits/webhooks.hpp"

#include <algorithm>

namespace parley::core {

bool backlog::settle(event_source room) {
  auto was_asked = unanswered_.erase(room) != 0;
  if (was_asked && unanswered_.empty())
    waits_until_ = {};
  return was_asked;
}

void backlog::rest() noexcept {
  if (unanswered_.empty())
    waits_until_ = io_.now.steady + limits::webhook_shard_rest;
}

void backlog::go_on() {
  marked_ &= io_.led;
  if (loading_ || io_.now.steady < waits_until_ || (!at_ && marked_.none()))
    return;
  if (!at_) {
    shard_ = next_of(marked_, shard_);
    marked_.reset(shard_.value);
    at_ = position{keys::webhook_places(shard_)};
  }
  loading_ = true;
  unanswered_.clear();
  io_.load(id_, {{at_->rest, limits::webhook_page_rows}}, [this](const rows* x) { take(x); });
}

void backlog::take(const rows* found) {
  loading_ = false;
  if (found == nullptr) {
    at_.reset();
    mark(shard_);
    return rest();
  }
  auto& page = found->results[0];
  for (auto& x : page)
    take(x);
  if (!unanswered_.empty())
    waits_until_ = io_.now.steady + limits::webhook_shard_within;
  if (page.size() == limits::webhook_page_rows)
    at_->rest = behind(page, at_->rest);
  else if (!at_->of_people)
    at_ = position{keys::person_events(shard_), true};
  else
    at_.reset();
}

void backlog::take(const row& x) {
  auto named = keys::event_of(x.key.bytes());
  if (at_->of_people) {
    if (named.webhook == id_)
      found_({.source = named.source, .place = {id_}, .asked = true});
    return;
  }
  auto places = decode_places(x.value.bytes());
  if (places && std::ranges::count(*places, id_, &webhook_place::webhook) != 0) {
    io_.order(named.source, {place_order::verb::ask, {id_}});
    unanswered_.insert(named.source);
  }
}

} // namespace parley::core
