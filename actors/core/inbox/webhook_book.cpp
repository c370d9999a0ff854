#include "actors/core/inbox/webhook_book.hpp"

#include "actors/core/settings/operations_changes.hpp"
#include "actors/core/settings/push_changes.hpp"
#include "actors/core/settings/webhook_changes.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>
#include <memory>

namespace parley::core {

void webhook_book::load(const std::vector<row>& found) {
  for (auto& x : found)
    own_ = decode_webhooks(x.value.bytes());
  if (take_newer(state_.hooks, own_))
    state_.out->webhooks.emplace_back(own_);
}

/// The node follows them before the operator hears that they hold.
void webhook_book::keep(const webhooks_ptr& x, outcome then) {
  auto shard = shard_of(state_.id);
  effect change;
  if (take_newer(own_, x))
    change.put(keys::webhooks(shard), encode(*own_));
  io_.commit(std::move(change), [this, shard, kept = own_, then = std::move(then)] {
    state_.out->webhooks.emplace_back(kept);
    state_.out->webhooks.emplace_back(webhooks_copied{shard, version_of(kept)});
    state_.out->outcomes.push_back(then);
  });
}

void webhook_book::keep_changed(webhooks next, outcome result) {
  if (result.code != ec::none)
    return keep(own_, std::move(result));
  result.facts.emplace_back("version", ++next.version);
  keep(std::make_shared<const webhooks>(std::move(next)), std::move(result));
}

void webhook_book::execute(uint64_t ticket, const change_webhook& x) {
  state_.use();
  auto next = own_ ? *own_ : webhooks{};
  outcome result{ticket};
  result.code = apply(x, next, state_.now.wall, result.facts);
  keep_changed(std::move(next), std::move(result));
}

void webhook_book::execute(uint64_t ticket, const change_push& x) {
  state_.use();
  auto next = own_ ? *own_ : webhooks{};
  outcome result{ticket};
  result.code = apply(x, next.push, result.facts);
  keep_changed(std::move(next), std::move(result));
}

void webhook_book::execute(uint64_t ticket, const change_operations& x) {
  state_.use();
  auto next = own_ ? *own_ : webhooks{};
  outcome result{ticket};
  result.code = apply(x, next.operations, state_.now.wall, result.facts);
  keep_changed(std::move(next), std::move(result));
}

void webhook_book::execute(uint64_t ticket, const show_push&) {
  state_.use();
  keep(own_, {ticket, ec::none, describe(own_ ? own_->push : push_settings{})});
}

void webhook_book::execute(uint64_t ticket, const show_webhooks& x) {
  state_.use();
  outcome result{ticket};
  for (auto& hook : own_ ? own_->all : std::vector<webhook>{})
    if (!x.id || x.id == hook.id)
      result.facts.emplace_back("id", hook.id.value, describe(hook));
  if (x.id && result.facts.empty())
    result.code = ec::no_request;
  keep(own_, std::move(result));
}

void webhook_book::execute(uint64_t ticket, const copy_webhooks& x) {
  state_.use();
  if (version_of(own_) >= x.version)
    return keep(own_, {ticket});
  io_.load_latest(keys::webhooks({0}), [this, ticket](const rows& found) {
    auto& original = found.results[0];
    keep(original.empty() ? nullptr : decode_webhooks(original[0].value.bytes()), {ticket});
  });
}

void webhook_book::execute(uint64_t ticket, const ask_dispatcher& x) {
  state_.use();
  state_.out->webhooks.emplace_back(command{ticket, x});
}

void webhook_book::execute(uint64_t ticket, const dead_letters& x) {
  state_.use();
  if (!own_ || own_->find(x.id) == nullptr)
    return state_.out->outcomes.push_back({ticket, ec::no_request});
  auto letters = std::make_shared<facts>();
  auto take = [this, x, letters](const std::vector<row>& page) {
    for (auto& row : page) {
      auto at = keys::event_of(row.key.bytes());
      auto letter = at.webhook == x.id ? decode_stored_event(row.value.bytes()) : std::nullopt;
      if (!letter)
        continue;
      letters->push_back({"id",
                          event_id(at.source, at.number, letter->time, own_->restored),
                          {{"refused", fact::moment{letter->refused}},
                           {"type", name_of(letter->type)},
                           {"status", letter->status}}});
      if (x.again)
        send_again(at);
    }
  };
  io_.read_pages(keys::dead_letters(shard_of(state_.id)), take, [this, ticket, x, letters] {
    fact::list all{letters->size()};
    std::ranges::sort(*letters, std::greater{}, [](const fact& y) {
      return std::get<fact::moment>(y.facts.front().value).at;
    });
    letters->resize(x.again ? 0 : std::min(letters->size(), limits::dead_letters_listed));
    state_.out->outcomes.push_back({ticket, ec::none, {{"failed", all, std::move(*letters)}}});
  });
}

void webhook_book::send_again(const keys::event_key& letter) {
  if ((letter.number & event_of_person) != 0)
    state_.out->webhooks.emplace_back(
      events_wait{letter.source, {letter.webhook}, std::nullopt, letter.number});
  else
    state_.out->rooms.push_back(
      {same_bits<conversation_id>(letter.source),
       place_order{place_order::verb::again, {letter.webhook}, letter.number}});
}

void webhook_book::decide(const waiting_request& x, const wire::pull& body) {
  pass_on(x, body.feed, body);
}

void webhook_book::decide(const waiting_request& x, const wire::settle& body) {
  pass_on(
    x, body.feed,
    worker_request::settlement{*feed_cursor::from(body.cursor), std::chrono::seconds{body.keep}});
}

void webhook_book::pass_on(const waiting_request& x, uint64_t feed,
                           decltype(worker_request::what) what) {
  state_.out->webhooks.emplace_back(worker_request{x.from, x.what.number, {feed}, what});
}

void webhook_book::on(const dispatcher_rows& x) {
  state_.use();
  if (!state_.failed())
    io_.commit(copies_.without_erased(x.what),
               [this, token = x.token] { state_.out->webhooks.emplace_back(rows_written{token}); });
}

} // namespace parley::core
