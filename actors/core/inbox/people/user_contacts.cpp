#include "actors/core/inbox/people/user_contacts.hpp"

#include "actors/core/base/farewell.hpp"
#include "actors/core/base/page.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

user_contacts::user_contacts(inbox_state& state, inbox_io& io, presence& people)
    : state_(state), io_(io), people_(people),
      rows_(state, io, people, [this] { expire_and_forget(); }) {
  // nop
}

void user_contacts::expire_and_forget() {
  rows_.book().expire(state_.now.earliest());
  expect_next();
  effect change;
  rows_.book().forget(state_.id, state_.now.earliest(), change);
  if (!change.empty())
    io_.write_droppable(std::move(change));
}

void user_contacts::take(const contact_news& x, std::function<void(bool)> changed) {
  state_.use();
  rows_.read(
    x.what.user, people_.is_contact(x.what.user) ? 1 : 0, [this, x, changed = std::move(changed)] {
      auto confirm = [this, to = shard_of(x.conversation),
                      what = outbox_confirmed{x.conversation, x.version, state_.id}] {
        state_.out->tell_relay(to, what);
      };
      auto news = x.what;
      auto was_blocked = people_.has_blocked(news.user);
      news.seen = news.blocked ? people_.last_seen_by(news.user) : 0;
      auto known = rows_.book().find(news.user);
      auto before = known != nullptr ? known->state : wire::contact_state::none;
      auto erases = is_farewell(news) || (known != nullptr && !known->greeting.empty());
      if (rows_.book().learn(news) == nullptr)
        return io_.commit({}, confirm);
      people_.on(news);
      changed(was_blocked != news.blocked);
      if (news.state == wire::contact_state::contact && before != news.state
          && before != wire::contact_state::asking && state_.is_open())
        io_.tell_webhooks(event_type::contact_accepted, {{"contact", news.name}});
      if (was_blocked != news.blocked && state_.is_open() && !is_farewell(news))
        io_.tell_webhooks(news.blocked ? event_type::user_blocked : event_type::user_unblocked,
                          {{"other", news.name}});
      auto who = rows_.book().make_place_for(news.user, state_.now.trusted());
      who.push_back(news.user);
      effect change;
      rows_.book().forget(state_.id, state_.now.earliest(), change);
      if (erases)
        state_.mark_for_purge(change);
      write(std::move(change), std::move(who), confirm);
    });
}

/// Also shows them on all devices.
void user_contacts::write(effect change, std::vector<user_id> who, std::function<void()> then) {
  rows_.put(who, change);
  expect_next();
  io_.commit(std::move(change), [this, who = std::move(who), then = std::move(then)] {
    for (auto user : who)
      if (auto x = rows_.book().find(user); x != nullptr && !x->name.empty())
        state_.show_everywhere({wire::encode_answer(0, show_contact(*x))});
    then();
  });
}

void user_contacts::decide(const waiting_request& x, const wire::change_contact& body) {
  if (body.what != wire::contact_change::remark)
    return io_.refuse(x, ec::unsupported); // All else is for the room of the chat.
  auto user = user_of(*normalize_name(body.name));
  rows_.read(user, 1, [this, x, user, text = std::string{body.text}] {
    if (rows_.book().remark(user, text) == nullptr)
      return io_.refuse(x, ec::not_contact);
    write({}, {user}, [this, x, user] {
      io_.answer(x, wire::change{direct_conversation(state_.id, user), 0, false});
    });
  });
}

void user_contacts::decide(const waiting_request& x, const wire::list_contacts& body) {
  // The row at `after` is not in the page, and one more tells whether others follow.
  auto count = body.which == wire::contact_list::contacts ? rows_of_page(body.limit) + 2 : 0;
  rows_.read(body.after, count, [this, x, body] {
    auto page = rows_.book().page(body);
    page.total = static_cast<uint32_t>(rows_.count(body.which));
    io_.answer_from_memory(x, std::move(page));
  });
}

/// A service learns whom the user has blocked, and nothing else about the two.
void user_contacts::decide(const waiting_request& x, const wire::list_blocks& body) {
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  when_counted([this, x, body] {
    auto page = rows_.book().page({body.after, body.limit, wire::contact_list::blocked});
    for (auto& one : page.contacts)
      one = {.user = one.user, .name = one.name, .blocked = true};
    io_.answer_from_memory(x, std::move(page));
  });
}

void user_contacts::forget_remarks(std::function<void()> then) {
  when_known([this, then = std::move(then)] {
    std::vector<user_id> who;
    for (auto& [user, x] : rows_.book())
      if (!x.remark.empty() && rows_.book().remark(user, {}) != nullptr)
        who.push_back(user);
    write({}, std::move(who), then);
  });
}

void user_contacts::tick() {
  if (state_.now.steady >= expire_at_)
    write({}, rows_.book().expire(state_.now.earliest()), [] {});
}

void user_contacts::expect_next() {
  constexpr std::chrono::microseconds often = limits::wall_looked_at_every;
  auto end = std::as_const(rows_).book().next_end();
  std::chrono::microseconds due{end ? *end - state_.now.earliest() : 0};
  expire_at_ =
    end ? state_.now.steady + std::clamp(due, std::chrono::microseconds{0}, often) : never;
}

} // namespace parley::core
