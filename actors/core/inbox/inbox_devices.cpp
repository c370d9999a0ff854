#include "actors/core/inbox/inbox.hpp"
#include "actors/core/inbox/logins/credentials.hpp"
#include "actors/core/inbox/logins/service_tokens.hpp"
#include "actors/core/inbox/people/profile_pushes.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"

#include <algorithm>

// The devices of an inbox come and go.

namespace parley::core {

namespace {

/// `from` is a login, or the caller that it has made.
void copy_push_options(const auto& from, origin& to) {
  to.row_updates = from.row_updates;
  to.compact = from.compact;
  to.profiles = from.profiles;
  to.max_backlog = from.max_backlog;
}

} // namespace

// -- they come ------------------------------------------------------------------------------

void inbox::welcome(const waiting_request& x, origin&& caller, record::device& known,
                    std::string token, std::vector<wire::cursor> resume) {
  if (state_.device_of(x.from->session) != nullptr)
    on(detach{x.from->session}); // The answer to an earlier login came too late.
  for (auto& other : state_.devices)
    if (other.id == known.id) {
      drop(other.who->session, ec::replaced);
      break;
    }
  if (devices_.rules().second_of(known.kind) == second_login::replace_oldest)
    disconnect(devices_.rivals_of(known.id, known.kind), ec::displaced);
  if (auto login = std::get_if<wire::login>(&x.what.body))
    copy_push_options(*login, caller);
  auto& added = attach(std::move(caller), known, false);
  added.login_request = x.what.number;
  added.token = std::move(token);
  added.resume = std::move(resume);
  std::ranges::sort(added.resume, {}, &wire::cursor::conversation);
}

void inbox::take_back(const origin& from) {
  auto known = state_.known_device(from.device);
  auto rivals =
    known == nullptr ? std::vector<device_id>{} : devices_.rivals_of(known->id, known->kind);
  auto now = state_.admit(current_credential(state_, from), from);
  now.caller.denied = from.denied; // The session has these until it is told of others.
  now.caller.signer = from.signer;
  copy_push_options(from, now.caller);
  if (known == nullptr || now.refusal == ec::revoked || state_.is_online(from.device)
      || from.confined != state_.is_confined())
    state_.out->parcel_for(from.session).close = ec::retry;
  else if (now.refusal != ec::none)
    state_.out->parcel_for(from.session).close = ec::locked;
  else if (!rivals.empty() && devices_.rules().second_of(known->kind) != second_login::coexist)
    state_.out->parcel_for(from.session).close = ec::displaced; // While nobody led.
  else
    attach(std::move(now.caller), *known, true);
}

online_device& inbox::attach(origin&& caller, record::device& known, bool taken_back) {
  auto away_since = known.last_used;
  sessions_.begin(known, taken_back);
  auto& added = state_.devices.emplace_back();
  added.away_since = away_since;
  added.taken_back = taken_back;
  added.id = known.id;
  added.who = std::make_shared<const origin>(std::move(caller));
  added.seeded = known.seeded;
  added.seeded_at = known.seeded_at;
  // The cursors that the device's last connection left may still be on their way to disk.
  io_.commit({}, [this, session = added.who->session] {
    if (auto arrived = state_.device_of(session))
      load_cursors(*arrived);
  });
  return added;
}

/// Conversations that become active from now on bring their cursors with them.
void inbox::load_cursors(online_device& x) {
  auto session = x.who->session;
  if (!state_.list.indexed || state_.list.size() > limits::conversations_at_once)
    return load_cursors(session, {keys::cursors(state_.id, x.id), limits::conversations_at_once});
  std::vector<query> queries;
  for (auto& [id, known] : state_.list)
    queries.push_back(query::of_row(keys::cursor(state_.id, x.id, id)));
  store_.read(std::move(queries), [this, session](const rows& found) {
    auto arrived = state_.device_of(session);
    if (arrived == nullptr)
      return;
    for (auto& one : found.results)
      learn_cursors(*arrived, one);
    attached(*arrived);
  });
}

void inbox::load_cursors(session_id session, query what) {
  io_.load({what}, [this, session, all = what.range](const rows& found) {
    auto arrived = state_.device_of(session);
    if (arrived == nullptr)
      return;
    learn_cursors(*arrived, found.results[0]);
    if (auto rest = inbox_io::rest_of(all, found.results[0]))
      load_cursors(session, *rest);
    else
      attached(*arrived);
  });
}

void inbox::learn_cursors(online_device& x, const std::vector<row>& found) {
  for (auto& row : found)
    if (auto cursor = record::decode<record::cursor>(row.value.bytes())) {
      auto conversation = keys::conversation_at_end(row.key.bytes());
      if (auto at = state_.list.find(conversation); at != state_.list.end())
        x.conversations[conversation] = progress_at(*cursor, at->second);
      else if (!state_.list.indexed)
        x.conversations[conversation] = progress_at(*cursor, {});
    }
}

/// Returns an empty text for a client that derives the key from its token.
std::string inbox::ticket_key_for(const online_device& x) {
  if (x.who->lasts.count() != 0) {
    auto unbound = short_ticket_key(*state_.account, x.id, x.who->grant.issuer);
    return unbound.empty() ? "" : state_.signing->bind(unbound);
  }
  auto known = state_.known_device(x.id);
  if (known == nullptr || known->derives_ticket_key)
    return {};
  return state_.signing->bind(
    ticket_key_of(token_hash_named(*state_.account, *known, x.who->token)));
}

void inbox::attached(online_device& x) {
  x.cursors_loaded = true;
  if (!x.resume.empty())
    for (auto& [id, known] : state_.list)
      apply_resume(x, id, known);
  if (!x.taken_back) {
    auto& parcel = state_.out->parcel_for(x.who->session);
    parcel.login = x.who;
    auto name = x.token.empty() ? std::string_view{} : x.who->name;
    auto tickets = ticket_key_for(x);
    auto known = state_.known_device(x.id);
    parcel.frames.push_back(
      {x.login_request,
       wire::encode_answer(x.login_request,
                           wire::session{state_.id, x.id, std::exchange(x.token, {}),
                                         state_.now.wall, tickets, name, state_.account->created,
                                         known != nullptr ? known->created : 0})});
    devices_.announce_since(x, x.away_since);
  }
  auto others = std::any_of(state_.devices.begin(), state_.devices.end(),
                            [&x](const online_device& y) { return &y != &x && y.cursors_loaded; });
  if (!others) // Nobody listened: every head may have moved.
    for (auto& [id, known] : state_.list)
      state_.list.set_head_known(known, false);
  state_.list.receipts_changed = true;
  store_.read_backlog(x);
  // In a cluster, reading the notes asks every node. An app that starts asks for its list next.
  auto lists_next = state_.in_cluster && x.who->row_updates && x.seeded && !x.taken_back;
  if (!others)
    lists_next ? store_.read_notes_with_list() : store_.read_notes();
  if (!state_.list.loading)
    x.resume = std::vector<wire::cursor>{};
  delivery_.begin(x);
  if (!others)
    heads_.tell_rooms();
  presence_.show_all(x);
  presence_.changed();
}

void inbox::list_loaded() {
  for (auto& x : state_.devices)
    if (x.cursors_loaded)
      x.resume = std::vector<wire::cursor>{};
  delivery_.seed_new_devices();
}

// -- and go ---------------------------------------------------------------------------------

void inbox::disconnect(const std::vector<device_id>& which, ec why) {
  for (auto id : which) {
    auto at = std::find_if(state_.devices.begin(), state_.devices.end(),
                           [id](const online_device& x) { return x.id == id; });
    if (at != state_.devices.end())
      drop(at->who->session, why);
  }
}

void inbox::drop(session_id session, ec why) {
  state_.out->parcel_for(session).close = why;
  on(detach{session});
}

void inbox::on(const detach& x) {
  state_.use();
  auto gone = state_.device_of(x.session);
  if (gone == nullptr)
    return;
  effect change;
  cursors_.put(change, *gone);
  if (state_.devices.size() == 1)
    rests_.note_held(*gone);
  presence_.forget(*gone);
  sessions_.end(change, gone->id);
  state_.devices.erase(state_.devices.begin() + (gone - state_.devices.data()));
  presence_.changed();
  sessions_.note(change);
  io_.write_droppable(std::move(change));
  if (!state_.devices.empty())
    return;
  cursors_.write();
  receipts_.send();
  for (auto& [id, known] : state_.list) {
    known.own_known = false; // What is on its way is told to nobody here.
    state_.list.set_head_known(known, false);
  }
  heads_.tell_rooms();
  rests_.after_session();
}

// -- what others say of them ---------------------------------------------------------------

void inbox::on(const unsure& x) {
  std::vector<session_id> gone;
  for (auto& to : state_.devices)
    if (x.node && node_of(to.who->session) == x.node)
      gone.push_back(to.who->session);
  for (auto session : gone)
    on(detach{session});
  presence_.resync(x);
  for (auto& [id, known] : state_.list)
    if (x.concerns(shard_of(id))) {
      known.subscribed = known.subscribed && state_.devices.empty();
      known.own_known = false;
      state_.list.set_head_known(known, false);
    }
  if (!state_.devices.empty())
    store_.read_notes(x.shards);
  heads_.tell_rooms();
}

void inbox::on(const pulse& x) {
  if (failed()) // Its state may have changes that were not stored.
    return;
  if (x.from->quiet)
    return quiet_.check_again(*x.from);
  if (state_.account && has_token_ended(*state_.account, x.from->token))
    return drop(x.from->session, ec::revoked);
  if (state_.signing->has_dropped(x.from->signer)) // Its next login brings a new key for tickets.
    return drop(x.from->session, ec::retry);
  if (state_.device_of(x.from->session) == nullptr)
    take_back(*x.from);
  else if (sessions_.is_note_due())
    cursors_.write(); // The user is there and does nothing.
  tell_of_rights(state_);
}

void inbox::on(const changed_profiles& x) {
  if (failed())
    return;
  for (auto& to : state_.devices) {
    to.profiles.mark_outdated(x);
    push_outdated_profiles(state_, io_, to);
  }
}

void inbox::on(const reachable& x) {
  if (!presence_.lose_sight(x))
    return;
  effect change;
  sessions_.note(change);
  io_.write_droppable(std::move(change));
}

} // namespace parley::core
