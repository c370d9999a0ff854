#include "actors/core/inbox/people/user_contacts.hpp"

#include "actors/core/base/farewell.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>

namespace parley::core {

user_contacts::user_contacts(inbox_state& state, inbox_io& io, presence& people)
    : state_(state), io_(io), people_(people) {
  // nop
}

void user_contacts::when_known(std::function<void()> then) {
  if (known_)
    return then();
  waiting_.push_back(std::move(then));
  if (waiting_.size() == 1)
    io_.load_unconfirmed({{keys::contacts(state_.id)}},
                         [this](const rows& x) { load(x.results[0]); });
}

void user_contacts::load(const std::vector<row>& found) {
  for (auto& row : found)
    if (auto x = record::decode<record::contact>(row.value.bytes()))
      book_->load(*std::move(x));
  known_ = true;
  book_->expire(state_.now.earliest());
  expect_next();
  effect change;
  book_->forget(state_.id, state_.now.earliest(), change);
  if (!change.empty())
    io_.write_droppable(std::move(change));
  for (auto& then : std::exchange(waiting_, {}))
    then();
}

void user_contacts::take(const contact_news& x, std::function<void(bool)> changed) {
  state_.use();
  when_known([this, x, changed = std::move(changed)] {
    auto confirm = [this, to = shard_of(x.conversation),
                    what = outbox_confirmed{x.conversation, x.version, state_.id}] {
      state_.out->tell_relay(to, what);
    };
    auto news = x.what;
    auto was_blocked = people_.has_blocked(news.user);
    news.seen = news.blocked ? people_.last_seen_by(news.user) : 0;
    auto known = book_->find(news.user);
    auto before = known != nullptr ? known->state : wire::contact_state::none;
    auto erases = is_farewell(news) || (known != nullptr && !known->greeting.empty());
    if (book_->learn(news) == nullptr)
      return io_.commit({}, confirm);
    people_.on(news);
    changed(was_blocked != news.blocked);
    if (news.state == wire::contact_state::contact && before != news.state
        && before != wire::contact_state::asking && state_.is_open())
      io_.tell_webhooks(event_type::contact_accepted, {{"contact", news.name}});
    if (was_blocked != news.blocked && state_.is_open() && !is_farewell(news))
      io_.tell_webhooks(news.blocked ? event_type::user_blocked : event_type::user_unblocked,
                        {{"other", news.name}});
    auto who = book_->make_place_for(news.user, state_.now.trusted());
    who.push_back(news.user);
    effect change;
    book_->forget(state_.id, state_.now.earliest(), change);
    if (erases)
      state_.mark_for_purge(change);
    write(std::move(change), std::move(who), confirm);
  });
}

/// Also shows them on all devices.
void user_contacts::write(effect change, std::vector<user_id> who, std::function<void()> then) {
  for (auto user : who)
    if (auto x = book_->find(user))
      change.put(keys::contact(state_.id, user), record::encode(*x));
  expect_next();
  io_.commit(std::move(change), [this, who = std::move(who), then = std::move(then)] {
    for (auto user : who)
      if (auto x = book_->find(user); x != nullptr && !x->name.empty())
        state_.show_everywhere({wire::encode_answer(0, show_contact(*x))});
    then();
  });
}

void user_contacts::decide(const waiting_request& x, const wire::change_contact& body) {
  if (body.what != wire::contact_change::remark)
    return io_.refuse(x, ec::unsupported); // All else is for the room of the chat.
  auto user = user_of(*normalize_name(body.name));
  when_known([this, x, user, text = std::string{body.text}] {
    if (book_->remark(user, text) == nullptr)
      return io_.refuse(x, ec::not_contact);
    write({}, {user}, [this, x, user] {
      io_.answer(x, wire::change{direct_conversation(state_.id, user), 0, false});
    });
  });
}

void user_contacts::decide(const waiting_request& x, const wire::list_contacts& body) {
  when_known([this, x, body] { io_.answer_from_memory(x, book_->page(body)); });
}

/// A service learns whom the user has blocked, and nothing else about the two.
void user_contacts::decide(const waiting_request& x, const wire::list_blocks& body) {
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  when_known([this, x, body] {
    auto page = book_->page({body.after, body.limit, wire::contact_list::blocked});
    for (auto& one : page.contacts)
      one = {.user = one.user, .name = one.name, .blocked = true};
    io_.answer_from_memory(x, std::move(page));
  });
}

void user_contacts::forget_remarks(std::function<void()> then) {
  when_known([this, then = std::move(then)] {
    std::vector<user_id> who;
    for (auto& [user, x] : *book_)
      if (!x.remark.empty() && book_->remark(user, {}) != nullptr)
        who.push_back(user);
    write({}, std::move(who), then);
  });
}

void user_contacts::tick() {
  if (state_.now.steady >= expire_at_)
    write({}, book_->expire(state_.now.earliest()), [] {});
}

void user_contacts::expect_next() {
  constexpr std::chrono::microseconds often = limits::wall_looked_at_every;
  auto end = book_->next_end();
  std::chrono::microseconds due{end ? *end - state_.now.earliest() : 0};
  expire_at_ =
    end ? state_.now.steady + std::clamp(due, std::chrono::microseconds{0}, often) : never;
}

} // namespace parley::core
