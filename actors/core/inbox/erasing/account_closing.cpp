#include "actors/core/inbox/erasing/account_closing.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/base/farewell.hpp"
#include "actors/core/base/page.hpp"
#include "actors/core/inbox/erasing/erasing.hpp"
#include "actors/core/inbox/logins/key_issuers.hpp"
#include "actors/core/inbox/people/profile_pushes.hpp"
#include "actors/core/inbox/people/user_vault.hpp"
#include "actors/core/jobs/orders.hpp"
#include "actors/core/jobs/steps.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/requests.hpp"
#include "schema/rows/row_kinds.hpp"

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

/// An erasure deletes those in which no person remains. A note does not say what its conversation
/// is.
void note_chats(job_host& host, const std::vector<row>& page) {
  if (host.format() < record::format_with_jobs)
    return;
  for (auto& x : page) {
    auto box = row_kinds::kind{"mailbox"}.has(x.key.bytes())
                 ? record::decode<record::mailbox>(x.value.bytes())
                 : std::nullopt;
    if (!box || box->kind == wire::conversation_kind::direct)
      host.changes().put(keys::closed_chat(host.owner(), keys::conversation_at_end(x.key.bytes())),
                         record::encode(record::counter{1}));
  }
}

} // namespace

account_closing::account_closing(inbox_state& state, inbox_io& io, writer_jobs& jobs,
                                 known_devices& devices, user_contacts& contacts, pushes& push,
                                 known_devices::disconnect disconnect)
    : state_(state), io_(io), jobs_(jobs), devices_(devices), contacts_(contacts), pushes_(push),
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
    io_.commit_for(x, io_.audited(x, std::move(change)), [this, x, online] {
      io_.answer(x, wire::done{});
      disconnect_(online, ec::revoked);
    });
  });
}

void account_closing::execute(const command& order, const close_for_good&) {
  auto ticket = order.ticket;
  if (state_.failed())
    return state_.out->outcomes.push_back({ticket, state_.failure});
  if (!state_.is_open()) // Said only when the closing is durable.
    return io_.commit(
      {}, [this, ticket] { state_.out->outcomes.push_back({ticket, ec::unknown_user}); });
  auto online = state_.devices_online();
  close([this, &order, ticket, online](effect change) {
    io_.commit(io_.audited(order, std::move(change)), [this, ticket, online] {
      state_.out->outcomes.push_back({ticket, ec::none, state_.with_tenant({})});
      disconnect_(online, ec::revoked);
    });
  });
}

void account_closing::close(const std::function<void(effect)>& write) {
  auto& account = *state_.account;
  for (auto& known : account.devices)
    known.label.clear(); // Of the events that follow.
  facts about;
  if (auto id = app_id_of(account); !id.empty())
    about.push_back({"id", std::string{id}});
  account.closed = state_.now.wall;
  account.password_hash.clear();
  account.subject.clear();
  effect change;
  auto end_tokens = follow_keys(state_, std::exchange(account.keys, {}), change);
  account.profile = {};
  account.directory = account.data = {};
  account.visibility = wire::visibility::nobody;
  record::outbox reminder;
  reminder.closing = state_.id;
  state_.listed.follow(state_.id, account, state_.format, change);
  change.erase(keys::user_keys(state_.id));
  empty_vault(state_, change);
  state_.meter_account(change);
  state_.note_profile();
  auto tell = put_outbox(state_, {reminder}, change);
  change.append(devices_.forget_all());
  io_.tell_webhooks(event_type::user_deleted, std::move(about));
  write(std::move(change));
  io_.commit({}, [tell, end_tokens] {
    tell();
    end_tokens();
  });
}

void account_closing::on(const closing_due& x) {
  state_.use();
  if (!state_.account) // It was deleted with its tenant.
    return state_.out->tell_relay(shard_of(x.conversation),
                                  outbox_confirmed{x.conversation, x.version, state_.id});
  if (state_.is_open()) // The row came before the account's, which is not there.
    return;
  contacts_.when_known([this, x] {
    departure_.reset(); // A request that was lost is made again.
    jobs_.runner.start(make_job(), {x.conversation, x.version, state_.id});
    jobs_.runner.wake();
  });
}

/// The rooms recall what the user wrote, and forget the name. The account loses it last.
job account_closing::make_job() {
  job result{.kind = record::job_kind::close_account,
             .of = in_hex(state_.id),
             .tenant = state_.account->tenant,
             .uses_reserve = true,
             .may_park = true,
             .awaits = [](const record::outbox& x) { return x.wipe.forget && !x.wiped.empty(); },
             .steps = {{"leave rooms and contacts", [this](step_input in) { return leave(in); }}}};
  auto& steps = result.steps;
  std::ranges::move(order_wipes(state_.id, all_traces_of(state_.id)), std::back_inserter(steps));
  steps.insert(
    steps.end(),
    {for_each_page("note direct chats", {keys::mailboxes(state_.id), keys::unlisted(state_.id)},
                   note_chats),
     erase_rows("delete rows", keys::rows_to_erase(state_.id)),
     once("forget the name", [this](job_host& host) { erase_the_rest(host); }),
     await_outbox("wait for the wipes"),
     once("tell the devices of others", [this](job_host&) { announce_profile_change(state_); })});
  return result;
}

progress account_closing::leave(step_input in) {
  if (!departure_) {
    departure_ = std::make_unique<departure>();
    for (auto& [id, known] : state_.list)
      if (known.box.kind != wire::conversation_kind::direct && known.box.left == 0)
        departure_->to_ask.emplace(id, std::nullopt);
    contacts_.any([this](const record::contact& y) {
      if (auto what = end_of(y))
        departure_->to_ask.emplace(direct_conversation(state_.id, y.user),
                                   contact_end{y.name, *what});
      return false;
    });
    leave_more();
  }
  if (!departure_->asked.empty() && !has_ordered_wipes())
    return progress::wait_for("conversation " + in_hex(*departure_->asked.begin()));
  departure_.reset();
  is_wiping_ = true;
  if (state_.format >= record::format_with_jobs && !state_.account->name.empty()) {
    state_.account->wiping = true; // A later life may go on behind this step.
    in.host.changes().put(keys::account(state_.id), record::encode(*state_.account));
  }
  return progress::next_step();
}

/// The answers come as changes of the list, and of the contacts.
void account_closing::leave_more() {
  auto& [to_ask, asked] = *departure_;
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
  jobs_.runner.note_progress(record::job_kind::close_account);
  leave_more();
  if (departure_->asked.empty()) {
    departure_.reset();
    jobs_.runner.wake();
  }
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

/// Of the user only the name's hash is left, so that nobody else takes it. The notices for the user
/// and the events about them lie in the user's shard.
void account_closing::erase_the_rest(job_host& host) {
  auto& account = *state_.account;
  auto& change = host.changes();
  pushes_.release_tokens();
  if (!account.name.empty()) {
    for (auto& row : farewells())
      host.order(std::move(row));
    host.order({.wipe = all_traces_of(state_.id), .holders = {nobody_in(shard_of(state_.id))}});
  }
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
  account.wiping = false;
  state_.mark_for_purge(change);
  change.put(keys::account(state_.id), record::encode(account));
}

// -- news that is too late ------------------------------------------------------------------

bool account_closing::has_ordered_wipes() const noexcept {
  return is_wiping_ || (state_.account && (state_.account->wiping || state_.account->name.empty()));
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
  order.wipe = all_traces_of(state_.id);
  order.wiped = {news.conversation};
  effect change;
  change.frees = true; // An erasure waits for it.
  auto tell = put_outbox(state_, std::move(rows), change);
  io_.commit(std::move(change), [this, news, tell] {
    tell();
    state_.out->tell_relay(shard_of(news.conversation), news);
  });
}

} // namespace parley::core
