#include "actors/core/inbox/account_closing.hpp"

#include "actors/core/inbox/erasing.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <utility>

namespace parley::core {

namespace {

/// That of the outbox row: in the user's shard, and no conversation has it.
conversation_id place_of(user_id x) {
  return {x.high, x.low};
}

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
    return io_.refuse(x, ec::forbidden);
  if (!state_.is_open())
    return io_.refuse(x, ec::unknown_user);
  if (state_.account->role == record::role::service) // Operators close it.
    return io_.refuse(x, ec::forbidden);
  auto online = state_.devices_online();
  close([this, x, online](effect change) {
    io_.commit_for(x, std::move(change), [this, x, online] {
      io_.answer(x, wire::done{});
      disconnect_(online, ec::revoked);
    });
  });
}

void account_closing::execute(uint64_t ticket, const close_for_good&) {
  if (state_.failed() || !state_.is_open())
    return state_.out->outcomes.push_back(
      {ticket, state_.failed() ? state_.failure : ec::unknown_user});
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
  for (auto& known : account.devices)
    all.push_back(known.id);
  account.closed = state_.now.wall;
  account.password_hash.clear();
  account.subject.clear();
  account.keys.clear();
  account.profile = {};
  account.visibility = wire::visibility::nobody;
  record::outbox row{place_of(state_.id),
                     static_cast<uint64_t>(account.closed),
                     wire::conversation_kind::direct,
                     {}};
  row.closing = state_.id;
  effect change;
  change.put(keys::outbox(row.conversation, row.version), record::encode(row));
  auto rest = devices_.forget(all);
  for (auto& x : rest.rows)
    change.put(x.key, std::move(x.value));
  write(std::move(change));
  io_.commit({}, [this, row = std::move(row)]() mutable {
    state_.out->tell_relay(shard_of(state_.id), outbox_added{std::move(row), {}, 0});
  });
}

void account_closing::on(const closing_due& x) {
  state_.use();
  if (state_.is_open()) // The row came before the account's, which is not there.
    return;
  contacts_.when_known([this, x] {
    leave_some();
    auto in_room = std::any_of(state_.list.begin(), state_.list.end(), [](const auto& known) {
      return known.second.box.kind != wire::conversation_kind::direct && known.second.box.left == 0;
    });
    if (!in_room && !contacts_.any([](const record::contact& y) { return end_of(y).has_value(); }))
      finish(x);
  });
}

/// The answers come as changes of the list, and of the contacts.
void account_closing::leave_some() {
  size_t asked = 0;
  for (auto& [id, known] : state_.list)
    if (known.box.kind != wire::conversation_kind::direct && known.box.left == 0
        && asked++ < limits::left_at_once)
      ask(id, wire::leave{id});
  contacts_.any([&](const record::contact& x) {
    if (auto what = end_of(x); what && asked++ < limits::left_at_once)
      ask(direct_conversation(state_.id, x.user), wire::change_contact{x.name, *what});
    return false;
  });
}

void account_closing::ask(conversation_id room, const wire::client_body& what) const {
  auto who = std::make_shared<const origin>(
    origin{{}, state_.id, {}, state_.account->role, state_.account->name});
  auto bytes = wire::encode(wire::client_frame{0, what});
  auto body = std::move(wire::decode_client(bytes)->body);
  state_.out->rooms.push_back({room, requests{std::move(who), {{0, std::move(body), bytes}}}});
}

/// Whose lists may have the user's name.
std::vector<user_id> account_closing::acquaintances() const {
  std::set<user_id> all;
  contacts_.any([&all](const record::contact& x) {
    all.insert(x.user);
    return false;
  });
  for (auto& [id, known] : state_.list)
    if (known.box.kind == wire::conversation_kind::direct && known.box.title != deleted_name)
      all.insert(user_of(known.box.title));
  all.erase(state_.id);
  return {all.begin(), all.end()};
}

/// Of the user only the name's hash is left, so that nobody else takes it. The rooms recall what
/// the user wrote, and forget the name.
void account_closing::finish(const closing_due& x) {
  io_.load({{keys::online_sessions(state_.id)},
            {keys::invitations(state_.id)},
            {keys::with_prefix(keys::reports_made(state_.id))}},
           [this, x](const rows& found) {
             auto& account = *state_.account;
             effect change;
             record::wipe what{
               std::string{service_name}, {}, {state_.id}, 0, wire::for_ever, {}, account.name};
             auto again = account.name.empty();
             auto tell = order_wipes(
               state_, what, again ? std::vector<conversation_id>{} : state_.list.ids(), change);
             auto part =
               order_farewells(state_, again ? std::vector<user_id>{} : acquaintances(), change);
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
             account.created = account.last_seen = 0;
             change.put(keys::account(state_.id), record::encode(account));
             io_.commit(std::move(change), [this, x, tell, part] {
               tell();
               part();
               state_.out->tell_relay(shard_of(x.conversation),
                                      outbox_confirmed{x.conversation, x.version, state_.id});
             });
           });
}

} // namespace parley::core
