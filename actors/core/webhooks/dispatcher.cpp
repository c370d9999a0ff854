#include "actors/core/webhooks/dispatcher.hpp"

#include "schema/limits.hpp"

#include <algorithm>

namespace parley::core {

dispatcher::dispatcher(node_id self, webhook_meters& meters)
    : io_(self, meters), census_(io_,
                                 [this](webhook_id id, shard_id shard) {
                                   if (auto known = find(id))
                                     known->events.look_into(shard);
                                 }),
      listeners_(io_) {
  // nop
}

dispatcher::parts* dispatcher::find(webhook_id id) {
  auto at = feeds_.find(id);
  return at == feeds_.end() ? nullptr : &at->second;
}

// -- steps ----------------------------------------------------------------------------------

template <class F>
void dispatcher::step(moment now, webhook_actions& out, F what) {
  io_.now = now;
  io_.out = &out;
  what();
  for (auto& [id, x] : feeds_) {
    x.events.go_on();
    x.replay.go_on(x.events.hook());
  }
  census_.go_on(hooks_);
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
  for (auto& [id, x] : feeds_)
    io_.forget(id);
  feeds_.clear();
  hooks_.reset();
}

std::chrono::microseconds dispatcher::next_deadline() const {
  auto result = look_at_;
  for (auto& [id, x] : feeds_)
    result = std::min(result, x.events.deadline());
  return result;
}

size_t dispatcher::open() const noexcept {
  size_t result = 0;
  for (auto& [id, x] : feeds_)
    result += x.events.size();
  return result;
}

// -- events ---------------------------------------------------------------------------------

void dispatcher::on(events_wait&& x) {
  auto known = find(x.place.webhook);
  if (known == nullptr)
    return;
  if (x.letter != 0) { // An operator wants it now.
    known->events.recover();
    census_.hurry();
  }
  known->events.add(std::move(x));
}

void dispatcher::on(const place_set_back& x) {
  if (auto known = find(x.webhook))
    known->replay.take(x);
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
  for (auto& [id, each] : feeds_) {
    each.events.look_into(x.shard);
    each.replay.look_into(x.shard);
  }
}

void dispatcher::on(const webhooks_ptr& x) {
  if (!take_newer(hooks_, x))
    return;
  io_.restored = hooks_->restored;
  std::erase_if(feeds_, [this](const auto& known) {
    auto is_gone = hooks_->find(known.first) == nullptr;
    if (is_gone)
      io_.forget(known.first);
    return is_gone;
  });
  for (auto& hook : hooks_->all)
    if (!hook.before_send)
      feeds_.try_emplace(hook.id, hook, io_).first->second.events.follow(hook);
  census_.hurry();
}

void dispatcher::look_after() {
  look_at_ = io_.now.steady + limits::webhooks_looked_at_every;
  io_.expire();
  if (!std::exchange(looking_, true))
    io_.load_latest(keys::webhooks({0}), [this](const rows* found) {
      looking_ = false;
      auto known = hooks_;
      if (found != nullptr)
        learn_webhooks(found->results[0], known, *io_.out);
    });
  if (!hooks_)
    return;
  listeners_.look_after(*hooks_);
  for (uint8_t i = 0; i < shard_count; ++i)
    if (io_.led[i] && copies_[i] < hooks_->version)
      io_.command({i}, copy_webhooks{hooks_->version});
}

// -- for operators --------------------------------------------------------------------------

void dispatcher::on(const command& x) {
  auto& asked = std::get<ask_dispatcher>(x.what);
  auto hook = hooks_ ? hooks_->find(asked.id) : nullptr;
  auto answer = [&](facts what) {
    io_.out->outcomes.push_back({x.ticket, ec::none, std::move(what)});
  };
  if (asked.what == ask_dispatcher::verb::describe)
    answer(describe());
  else if (hook == nullptr)
    io_.out->outcomes.push_back({x.ticket, ec::no_request});
  else if (asked.what == ask_dispatcher::verb::listen)
    answer(listeners_.hear(asked));
  else
    test(x.ticket, *hook);
}

facts dispatcher::describe() {
  facts result;
  for (auto& [id, x] : feeds_) {
    auto counted = census_.of(id);
    result.push_back({"id",
                      id.value,
                      {{"waiting", counted.waiting},
                       {"oldest", fact::moment{counted.oldest}},
                       {"failed", counted.failed},
                       {"trouble", x.events.receiver().trouble()}}});
  }
  return result;
}

void dispatcher::test(uint64_t ticket, const webhook& hook) {
  auto now = io_.now.wall;
  event_batch batch{now, 1, limits::webhook_batch_bytes};
  batch.add({{}, static_cast<uint64_t>(now), event_type::webhook_test, now},
            [&hook](std::string& out) { out += "\"webhook\":" + std::to_string(hook.id.value); });
  io_.post(hook, batch.finish(), [this, ticket, id = hook.id](const http_result& result) {
    if (auto known = find(id); known != nullptr && result.is_success())
      known->events.recover();
    io_.out->outcomes.push_back({ticket,
                                 ec::none,
                                 {{"delivered", result.is_success()},
                                  {"status", result.status},
                                  {"trouble", result.is_success() ? "" : result.in_words()},
                                  {"took", result.took}}});
  });
}

} // namespace parley::core
