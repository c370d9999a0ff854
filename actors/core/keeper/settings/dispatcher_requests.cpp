#include "actors/core/keeper/settings/dispatcher_requests.hpp"

#include "schema/limits/webhooks.hpp"

#include <algorithm>
#include <memory>

namespace parley::core {

void dispatcher_requests::execute(uint64_t ticket, const ask_dispatcher& x) {
  settings_.when_known(x.id, [this, ticket, x](ec code) {
    if (code != ec::none)
      return state_.out->outcomes.push_back({ticket, code});
    state_.out->webhooks.emplace_back(state_.settings);
    state_.out->webhooks.emplace_back(command{ticket, x});
  });
}

void dispatcher_requests::execute(uint64_t ticket, const dead_letters& x) {
  settings_.when_known(x.id, [this, ticket, x](ec code) {
    if (code != ec::none)
      state_.out->outcomes.push_back({ticket, code});
    else if (!state_.settings || state_.settings->find(x.id) == nullptr)
      state_.out->outcomes.push_back({ticket, ec::no_request});
    else
      read_letters(ticket, x);
  });
}

void dispatcher_requests::read_letters(uint64_t ticket, const dead_letters& x) {
  auto letters = std::make_shared<facts>();
  auto take = [this, x, letters](const std::vector<row>& page) {
    for (auto& row : page) {
      auto at = keys::event_of(row.key.bytes());
      auto letter = at.webhook == x.id ? decode_stored_event(row.value.bytes()) : std::nullopt;
      if (!letter)
        continue;
      letters->push_back(
        {"id",
         event_id(at.source, at.number, letter->time, state_.settings->restored, letter->timer),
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

void dispatcher_requests::send_again(const keys::event_key& letter) {
  if ((letter.number & event_of_person) != 0)
    state_.out->webhooks.emplace_back(
      events_wait{letter.source, {letter.webhook}, std::nullopt, letter.number});
  else
    state_.out->rooms.push_back(
      {same_bits<conversation_id>(letter.source),
       place_order{place_order::verb::again, {letter.webhook}, letter.number}});
}

void dispatcher_requests::decide(const waiting_request& x, const wire::pull& body) {
  pass_on(x, {body.feed}, body);
}

void dispatcher_requests::decide(const waiting_request& x, const wire::settle& body) {
  pass_on(
    x, {body.feed},
    worker_request::settlement{*feed_cursor::from(body.cursor), std::chrono::seconds{body.keep}});
}

void dispatcher_requests::pass_on(const waiting_request& x, webhook_id feed,
                                  decltype(worker_request::what) what) {
  settings_.when_known(feed, [this, x, feed, what](ec code) {
    if (code != ec::none)
      return io_.refuse(x, code);
    state_.out->webhooks.emplace_back(
      worker_request{x.from, x.what.number, feed, what, state_.settings});
  });
}

void dispatcher_requests::on(const dispatcher_rows& x) {
  copies_.note_deletions(x.what);
  io_.commit(copies_.without_erased(x.what),
             [this, token = x.token] { state_.out->webhooks.emplace_back(rows_written{token}); });
}

} // namespace parley::core
