#include "actors/core/webhooks/dispatcher.hpp"

#include "schema/codec.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>

namespace parley::core {

template <class Self, class F>
void dispatcher::for_each(Self& self, F f) {
  for (auto& [id, x] : self.posted_)
    f(x);
  for (auto& [id, x] : self.pulled_)
    f(x);
}

template <class F>
void dispatcher::with_parts(webhook_id id, F f) {
  if (auto at = posted_.find(id); at != posted_.end())
    f(at->second);
  else if (auto pulled = pulled_.find(id); pulled != pulled_.end())
    f(pulled->second);
}

dispatcher::dispatcher(node_id self, webhook_meters& meters)
    : io_(self, meters), census_(io_,
                                 [this](webhook_id id, shard_id shard) {
                                   with_parts(id, [shard](auto& x) { x.events.look_into(shard); });
                                 }),
      listeners_(io_) {
  // nop
}

feed* dispatcher::posted(webhook_id id) {
  auto at = posted_.find(id);
  return at == posted_.end() ? nullptr : &at->second.events;
}

// -- steps ----------------------------------------------------------------------------------

template <class F>
void dispatcher::step(moment now, webhook_actions& out, F what) {
  io_.now = now;
  io_.out = &out;
  what();
  for_each(*this, [](auto& x) {
    x.events.go_on();
    x.replay.go_on(x.events.hook());
  });
  census_.go_on(settings_);
  listeners_.hold();
}

void dispatcher::step(dispatcher_event event, moment now, webhook_actions& out) {
  step(now, out, [&] { std::visit([this](auto& x) { on(std::move(x)); }, event); });
}

void dispatcher::step(rows event, moment now, webhook_actions& out) {
  step(now, out, [&] { io_.take(event); });
}

void dispatcher::step(const http_result& event, moment now, webhook_actions& out) {
  step(now, out, [&] {
    io_.take(event);
    if (!event.is_success())
      census_.hurry();
  });
}

void dispatcher::step(tick, moment now, webhook_actions& out) {
  step(now, out, [&] {
    if (now.steady >= look_at_)
      look_after();
  });
}

void dispatcher::start_over() {
  for_each(*this, [this](auto& x) { io_.forget(x.events.hook().id); });
  posted_.clear();
  pulled_.clear();
  settings_.reset();
}

std::chrono::microseconds dispatcher::next_deadline() const {
  auto result = look_at_;
  for_each(*this, [&result](auto& x) { result = std::min(result, x.events.deadline()); });
  return result;
}

size_t dispatcher::open() const noexcept {
  size_t result = 0;
  for_each(*this, [&result](auto& x) { result += x.events.size(); });
  return result;
}

// -- events ---------------------------------------------------------------------------------

void dispatcher::on(events_wait&& x) {
  if (auto known = x.letter != 0 ? posted(x.place.webhook) : nullptr) { // An operator wants it now.
    known->recover();
    census_.hurry();
  }
  if (settings_
      && settings_->was_removed(x.place.webhook)) // The row may be newer than the last census.
    census_.hurry();
  with_parts(x.place.webhook, [&x](auto& known) { known.events.add(std::move(x)); });
}

void dispatcher::on(const place_set_back& x) {
  with_parts(x.webhook, [&x](auto& known) { known.replay.take(x); });
}

void dispatcher::on(const lease_news& x) {
  if (auto at = pulled_.find(x.feed); at != pulled_.end())
    at->second.events.take(x);
}

void dispatcher::on(const worker_request& x) {
  on(x.settings);
  auto hook = settings_ ? settings_->find(x.feed) : nullptr;
  auto is_seen = hook != nullptr && (!x.from->bound || hook->tenant == x.from->tenant);
  if (auto at = pulled_.find(x.feed); at != pulled_.end() && is_seen)
    return at->second.events.take(x);
  auto why = wire::make_error(ec::no_request, "no webhook with 'pull' has this id");
  io_.out->answer(x.from->session, x.number, wire::encode_answer(x.number, why));
}

void dispatcher::on(const rows_written& x) {
  io_.take(x);
}

void dispatcher::on(const webhooks_copied& x) {
  copies_[x.shard.value] = std::max(copies_[x.shard.value], x.version);
}

void dispatcher::on(const shard_led& x) {
  io_.led[x.shard.value] = x.yes;
  census_.hurry();
  for_each(*this, [&x](auto& each) {
    each.events.look_into(x.shard);
    each.replay.look_into(x.shard);
  });
}

void dispatcher::on(const settings_ptr& x) {
  if (!take_newer(settings_, x))
    return;
  io_.restored = settings_->restored;
  auto forget_if_gone = [this](const auto& known) {
    auto is_gone = settings_->find(known.first) == nullptr;
    if (is_gone)
      io_.forget(known.first);
    return is_gone;
  };
  std::erase_if(posted_, forget_if_gone);
  std::erase_if(pulled_, forget_if_gone);
  for (auto& hook : settings_->webhooks)
    if (hook.pull)
      pulled_.try_emplace(hook.id, hook, io_).first->second.events.follow(hook);
    else if (!hook.before_send)
      posted_.try_emplace(hook.id, hook, io_).first->second.events.follow(hook);
  census_.hurry();
}

void dispatcher::look_after() {
  look_at_ = io_.now.steady + limits::webhooks_looked_at_every;
  io_.expire();
  if (!std::exchange(looking_, true))
    io_.load_latest(keys::settings({0}), [this](const rows* found) {
      looking_ = false;
      if (found == nullptr)
        return;
      auto known = settings_;
      take_settings_row(found->results[0], known, *io_.out);
      if (!std::exchange(has_looked_, true)) // The node also learns that there are no settings.
        io_.out->webhooks.emplace_back(known);
    });
  if (!settings_)
    return;
  listeners_.look_after(*settings_);
  for (uint8_t i = 0; i < shard_count; ++i)
    if (io_.led[i] && copies_[i] < settings_->version)
      io_.command({i}, copy_webhooks{settings_->version});
}

// -- for operators --------------------------------------------------------------------------

void dispatcher::on(const command& x) {
  auto& asked = std::get<ask_dispatcher>(*x.what);
  auto hook = settings_ ? settings_->find(asked.id) : nullptr;
  auto answer = [&](facts what) {
    io_.out->outcomes.push_back({x.ticket, ec::none, std::move(what)});
  };
  if (asked.what == ask_dispatcher::verb::describe)
    answer(describe());
  else if (hook == nullptr)
    io_.out->outcomes.push_back({x.ticket, ec::no_request});
  else if (asked.what == ask_dispatcher::verb::listen)
    answer(listeners_.hear(asked));
  else if (hook->pull)
    io_.out->outcomes.push_back({x.ticket, ec::forbidden});
  else
    test(x.ticket, *hook);
}

facts dispatcher::describe() {
  facts result;
  for_each(*this, [this, &result](auto& x) {
    auto id = x.events.hook().id;
    auto counted = census_.of(id);
    auto known = posted(id);
    result.push_back({"id",
                      id.value,
                      {{"waiting", counted.waiting},
                       {"oldest", fact::moment{counted.oldest}},
                       {"failed", counted.failed},
                       {"trouble", known != nullptr ? known->receiver().trouble() : ""}}});
  });
  return result;
}

void dispatcher::test(uint64_t ticket, const webhook& hook) {
  auto now = io_.now.wall;
  event_batch batch{now, 1, limits::webhook_batch_bytes};
  batch.add({{}, static_cast<uint64_t>(now), event_type::webhook_test, now},
            [&hook](std::string& out) { out += "\"webhook\":" + std::to_string(hook.id.value); });
  io_.post(hook, batch.finish(), [this, ticket, id = hook.id](const http_result& result) {
    if (auto known = posted(id); known != nullptr && result.is_success())
      known->recover();
    io_.out->outcomes.push_back({ticket,
                                 ec::none,
                                 {{"delivered", result.is_success()},
                                  {"status", result.status},
                                  {"trouble", result.is_success() ? "" : result.in_words()},
                                  {"took", result.took}}});
  });
}

} // namespace parley::core
