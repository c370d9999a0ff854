#include "actors/core/inbox/erasing/account_closing.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/base/farewell.hpp"
#include "actors/core/base/page.hpp"
#include "actors/core/inbox/erasing/erasing.hpp"
#include "actors/core/inbox/list/index_writer.hpp"
#include "actors/core/inbox/people/user_vault.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace parley::core {

namespace {

/// What ends it, from this side; nothing if there is nothing to end.
std::optional<wire::contact_change> end_of(const record::contact& x) {
  switch (x.state) {
    case wire::contact_state::none:
      return std::nullopt;
    case wire::contact_state::asking:
      return wire::contact_change::withdraw;
    case wire::contact_state::asked:
      return wire::contact_change::reject;
    case wire::contact_state::contact:
      return wire::contact_change::remove;
  }
  return std::nullopt;
}

} // namespace

account_closing::account_closing(inbox_state& state, inbox_io& io, known_devices& devices,
                                 user_contacts& contacts, known_devices::disconnect disconnect)
    : state_(state), io_(io), devices_(devices), contacts_(contacts),
      disconnect_(std::move(disconnect)) {
  // nop
}

void account_closing::decide(const waiting_request& x, const wire::close_account&) {
  if (x.from->user != state_.id && !x.from->is_service())
    return io_.refuse(x, forbidden("a user can close only their own account",
                                   "use an API key with the scope 'users'"));
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  if (state_.account->role == record::role::service)
    return io_.refuse(
      x, forbidden("this is the account of a service", "an operator can close it with parleyctl"));
  auto online = state_.devices_online();
  close([this, x, online](effect change) {
    io_.commit_for(x, std::move(change), [this, x, online] {
      io_.answer(x, wire::done{});
      disconnect_(online, ec::revoked);
    });
  });
}

void account_closing::execute(uint64_t ticket, const close_for_good&) {
  if (state_.failed())
    return state_.out->outcomes.push_back({ticket, state_.failure});
  if (!state_.is_open()) // Said only when the closing is durable.
    return io_.commit(
      {}, [this, ticket] { state_.out->outcomes.push_back({ticket, ec::unknown_user}); });
  auto online = state_.devices_online();
  close([this, ticket, online](effect change) {
    io_.commit(std::move(change), [this, ticket, online] {
      state_.out->outcomes.push_back({ticket, ec::none});
      disconnect_(online, ec::revoked);
    });
  });
}

void account_closing::close(const std::function<void(effect)>& write) {
  auto& account = *state_.account;
  std::vector<device_id> all;
  for (auto& known : account.devices) {
    all.push_back(known.id);
    known.label.clear(); // Of the events that follow.
  }
  facts about;
  if (auto id = app_id_of(account); !id.empty())
    about.push_back({"id", std::string{id}});
  account.closed = state_.now.wall;
  account.password_hash.clear();
  account.subject.clear();
  account.keys.clear();
  account.profile = {};
  account.directory = account.data = {};
  account.visibility = wire::visibility::nobody;
  record::outbox reminder;
  reminder.closing = state_.id;
  effect change;
  state_.listed.follow(state_.id, account, state_.format, change);
  change.erase(keys::user_keys(state_.id));
  empty_vault(state_, change);
  state_.meter_account(change);
  auto tell = put_outbox(state_, {reminder}, change);
  auto rest = devices_.forget(all);
  for (auto& x : rest.rows)
    change.put(x.key, std::move(x.value));
  io_.tell_webhooks(event_type::user_deleted, std::move(about));
  write(std::move(change));
  io_.commit({}, std::move(tell));
}

void account_closing::on(const closing_due& x) {
  state_.use();
  if (!state_.account) // It was deleted with its tenant.
    return state_.out->tell_relay(shard_of(x.conversation),
                                  outbox_confirmed{x.conversation, x.version, state_.id});
  if (state_.is_open()) // The row came before the account's, which is not there.
    return;
  contacts_.when_known([this, x] { leave_all(x); });
}

/// Begins anew with what is left, so a request that was lost is made again.
void account_closing::leave_all(closing_due x) {
  departure left{x};
  for (auto& [id, known] : state_.list)
    if (known.box.kind != wire::conversation_kind::direct && known.box.left == 0)
      left.to_ask.emplace(id, std::nullopt);
  contacts_.any([&](const record::contact& y) {
    if (auto what = end_of(y))
      left.to_ask.emplace(direct_conversation(state_.id, y.user), contact_end{y.name, *what});
    return false;
  });
  departure_.reset();
  if (left.to_ask.empty())
    return finish(x);
  departure_ = std::make_unique<departure>(std::move(left));
  leave_more();
}

/// The answers come as changes of the list, and of the contacts.
void account_closing::leave_more() {
  auto& [due, to_ask, asked] = *departure_;
  while (!to_ask.empty() && asked.size() < limits::left_at_once) {
    auto next = to_ask.extract(to_ask.begin());
    asked.insert(next.key());
    if (auto& contact = next.mapped())
      ask(next.key(), wire::change_contact{contact->name, contact->what});
    else
      ask(next.key(), wire::leave{next.key()});
  }
}

void account_closing::go_on(conversation_id changed) {
  if (!departure_ || departure_->asked.erase(changed) + departure_->to_ask.erase(changed) == 0)
    return;
  if (departure_->asked.empty() && departure_->to_ask.empty())
    leave_all(departure_->due);
  else
    leave_more();
}

void account_closing::ask(conversation_id room, const wire::client_body& what) const {
  auto who = std::make_shared<const origin>(on_behalf_of(state_.account->name, state_.tenant()));
  auto bytes = wire::encode(wire::client_frame{0, what});
  auto body = std::move(wire::decode_client(bytes)->body);
  state_.out->rooms.push_back({room, requests{std::move(who), {{0, std::move(body), bytes}}}});
}

record::outbox account_closing::farewell_to(std::span<const user_id> users) const {
  record::outbox row;
  for (auto user : users)
    row.contacts.push_back({user, farewell_of(state_.id, state_.now.wall)});
  row.erases = true;
  return row;
}

/// Rows that take the user out of the contacts of others. Direct chats do the same for theirs.
std::vector<record::outbox> account_closing::farewells() const {
  std::vector<user_id> all;
  contacts_.any([&all](const record::contact& x) {
    if (!is_farewell(x))
      all.push_back(x.user);
    return false;
  });
  std::vector<record::outbox> rows;
  for (auto some : parts_of(all, limits::page_rows))
    rows.push_back(farewell_to(some));
  return rows;
}

record::wipe account_closing::wipe() const {
  auto order = all_words_of(state_.id, 0);
  order.forget = true;
  return order;
}

/// The notices for the user and the events about them lie in the user's shard.
record::outbox account_closing::order_for_own_copies() const {
  record::outbox row;
  row.wipe = wipe();
  row.holders = {nobody_in(shard_of(state_.id))};
  return row;
}

/// The rooms recall what the user wrote, and forget the name. The account loses it last: a later
/// life that still finds it begins again.
void account_closing::finish(const closing_due& x) {
  if (std::exchange(finishing_, true))
    return;
  if (state_.account->name.empty()) // Only the confirmation was lost.
    return erase_notes(x);
  order_wipes(state_, io_, wipe(), [this, x](size_t) { erase_notes(x); });
}

void account_closing::erase_notes(const closing_due& x) {
  auto read_the_rest = [this, x] {
    io_.load({{keys::online_sessions(state_.id)},
              {keys::invitations(state_.id)},
              {keys::with_prefix(keys::reports_made(state_.id))}},
             [this, x](const rows& found) { erase_the_rest(x, found); });
  };
  io_.erase_range(keys::unlisted(state_.id),
                  [this, read_the_rest] { erase_list_index(state_, io_, read_the_rest); });
}

/// Of the user only the name's hash is left, so that nobody else takes it.
void account_closing::erase_the_rest(const closing_due& x, const rows& found) {
  auto& account = *state_.account;
  effect change;
  std::vector<record::outbox> last;
  if (!account.name.empty()) {
    last = farewells();
    last.push_back(order_for_own_copies());
  }
  auto tell_last = put_outbox(state_, std::move(last), change);
  for (auto& rows : found.results)
    for (auto& row : rows)
      change.erase(row.key);
  for (auto id : state_.list.ids())
    change.erase(keys::mailbox(state_.id, id));
  contacts_.any([&](const record::contact& y) {
    change.erase(keys::contact(state_.id, y.user));
    return false;
  });
  account.name.clear();
  account.reached.clear();
  account.list_log = {};
  account.list_index = {};
  account.created = account.last_seen = 0;
  state_.mark_for_purge(change);
  change.put(keys::account(state_.id), record::encode(account));
  io_.commit(std::move(change), [this, x, tell_last] {
    finishing_ = false;
    tell_last();
    state_.out->tell_relay(shard_of(x.conversation),
                           outbox_confirmed{x.conversation, x.version, state_.id});
  });
}

// -- news that is too late ------------------------------------------------------------------

bool account_closing::has_ordered_wipes() const noexcept {
  return finishing_ || (state_.account && state_.account->name.empty());
}

bool account_closing::turns_away(const membership_change& x) {
  if (!has_ordered_wipes())
    return false;
  wipe_late({x.conversation, x.version, state_.id});
  return true;
}

/// Nothing is noted once the account is closed. The end of an invitation brings no name.
bool account_closing::turns_away(const invitation_news& x) {
  if (!state_.account || state_.is_open() || (!x.what.is_note && x.what.until == 0))
    return false;
  wipe_late({x.what.room, x.version, state_.id});
  return true;
}

/// A farewell is not returned, or two deleted accounts would never end.
bool account_closing::turns_away(const contact_news& x) {
  if (!has_ordered_wipes() && (state_.account || !is_farewell(x.what)))
    return false;
  outbox_confirmed news{x.conversation, x.version, state_.id};
  if (is_farewell(x.what))
    state_.out->tell_relay(shard_of(x.conversation), news);
  else
    wipe_late(news, {farewell_to({&x.what.user, 1})});
  return true;
}

void account_closing::wipe_late(const outbox_confirmed& news, std::vector<record::outbox> rows) {
  state_.use();
  auto& order = rows.emplace_back();
  order.wipe = wipe();
  order.wiped = {news.conversation};
  effect change;
  auto tell = put_outbox(state_, std::move(rows), change);
  io_.commit(std::move(change), [this, news, tell] {
    tell();
    state_.out->tell_relay(shard_of(news.conversation), news);
  });
}

} // namespace parley::core
