#include "actors/core/inbox/inbox.hpp"

#include "actors/core/access/authorize.hpp"
#include "actors/core/base/earliest.hpp"
#include "actors/core/base/ended_request.hpp"
#include "actors/core/base/handlers.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/safety.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

namespace parley::core {

inbox::inbox(user_id id, writer_id writer, uint64_t epoch)
    : state_(id, epoch), io_(state_, writer), member_(state_, io_), end_(state_, io_, pushes_),
      tenant_(state_, io_), pushes_(state_, io_, presence_, devices_, cursors_),
      sessions_(state_, io_), presence_(state_, io_),
      heads_(state_, [this](conversation_id x) { head_known(x); }),
      cursors_(state_, io_, sessions_, pushes_), receipts_(state_, presence_),
      delivery_(state_, io_, presence_, heads_, cursors_, receipts_),
      rests_(state_, io_, cursors_, receipts_),
      conversations_(state_, io_, heads_, rests_, receipts_, presence_, pushes_),
      contacts_(state_, io_, presence_),
      devices_(state_, io_, sessions_, [this](auto& which, ec why) { disconnect(which, why); }),
      quiet_(state_, io_, devices_),
      logins_(
        state_, io_, devices_, quiet_, [this](auto& which, ec why) { disconnect(which, why); },
        [this](auto& x, origin&& caller, auto& known, auto token, auto resume) {
          welcome(x, std::move(caller), known, std::move(token), std::move(resume));
        }),
      profile_(state_, io_, presence_), limits_(state_, io_, presence_), unlisted_(state_, io_),
      app_users_(state_, io_, [this](auto& which, ec why) { disconnect(which, why); }) {
  // nop
}

inbox::rare_parts::rare_parts(inbox& owner)
    : files(owner.state_, owner.io_), copies(owner.state_, owner.io_),
      feed(owner.state_, owner.io_, owner.presence_, copies),
      closing(owner.state_, owner.io_, owner.devices_, owner.contacts_,
              [&owner](auto& which, ec why) { owner.disconnect(which, why); }),
      listing(owner.state_, owner.io_),
      privacy(owner.state_, owner.io_, owner.presence_, owner.receipts_, owner.pushes_),
      erasing(owner.state_, owner.io_, owner.contacts_, copies), settings(owner.state_, owner.io_),
      dispatcher(owner.state_, owner.io_, settings, copies), id_secret(owner.state_, owner.io_),
      finder(owner.state_, owner.io_), keys(owner.state_, owner.io_, owner.presence_),
      vault(owner.state_, owner.io_), owners(owner.state_, owner.io_) {
  files.allow(owner.file_rules_);
  feed.keep(owner.keeps_notices_);
}

inbox::rare_parts& inbox::rare() {
  if (!rare_)
    rare_ = std::make_unique<rare_parts>(*this);
  return *rare_;
}

// -- events -------------------------------------------------------------------------

void inbox::start(moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  state_.use();
  auto shard = shard_of(state_.id);
  reads_settings_ = reads_settings_ || state_.id == nobody_in(shard);
  std::vector<query> queries{query::of_row(keys::account(state_.id)),
                             {keys::mailboxes(state_.id), limits::conversations_at_once},
                             {keys::contacts(state_.id)}};
  if (reads_settings_)
    queries.push_back(query::of_row(keys::settings(shard)));
  io_.load_unconfirmed(std::move(queries), [this](const rows& x) {
    for (auto& row : x.results[0])
      state_.account = record::decode<record::account>(row.value.bytes());
    if (state_.account)
      state_.listed.load(state_.id, *state_.account);
    for (auto& row : x.results[2])
      if (auto contact = record::decode<record::contact>(row.value.bytes())) {
        presence_.on(*contact);
        if (is_to_forget(*contact, state_.now.trusted()))
          contacts_.when_known([] {}); // Reading them deletes it.
      }
    if (reads_settings_)
      rare().settings.load(x.results[3]);
    load_list(x.results[1]);
  });
}

void inbox::load_list(const std::vector<row>& found) {
  for (auto& row : found)
    if (auto box = record::decode<record::mailbox>(row.value.bytes())) {
      auto id = keys::conversation_at_end(row.key.bytes());
      state_.places.count(id, *box);
      auto& known = state_.list.try_emplace(id).first->second;
      known.box = *std::move(box);
      rests_.load(known);
    }
  if (auto rest = inbox_io::rest_of(keys::mailboxes(state_.id), found))
    return io_.load_unconfirmed({*rest}, [this](const rows& x) { load_list(x.results[0]); });
  pushes_.load([this] { take_early_events(); });
}

void inbox::take_early_events() {
  loaded_ = true;
  holds_events_ = false;
  for (auto& event : std::exchange(early_, {}))
    if (end_.has_begun())
      take_while_ending(event);
    else if (is_ready(event))
      event.visit([this](auto& x) { take(std::move(x)); });
    else
      early_.push_back(std::move(event));
}

/// All events keep their order behind one that waits for the policy of the tenant.
bool inbox::is_ready(const inbox_event& x) {
  auto is_plain =
    state_.account && state_.account->tenant.empty() && state_.tenant_policy.is_of_none();
  holds_events_ = holds_events_ || !(is_plain || member_.ready(x, [this] { take_early_events(); }));
  return !holds_events_;
}

/// All else comes again, to a later life that finds no account.
void inbox::take_while_ending(const inbox_event& x) {
  if (auto given = std::get_if<command>(&x))
    state_.out->outcomes.push_back({given->ticket, ec::unknown_user});
  if (auto asked = std::get_if<requests>(&x))
    for (auto& item : asked->items)
      io_.answer({asked->from, item}, wire::make_error(ec::retry));
}

void inbox::step(inbox_event event, moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  if (end_.has_begun() && !failed())
    return take_while_ending(event);
  if (!failed() && !std::holds_alternative<tick>(event) && !(loaded_ && is_ready(event))) {
    if (early_.size() < limits::backlog)
      early_.push_back(std::move(event));
    return;
  }
  event.visit([this](auto& x) { take(std::move(x)); });
  if (failed() || end_.has_begun())
    return;
  cursors_.tick();
  receipts_.tick();
  if (loaded_)
    pushes_.go_on();
}

void inbox::step(const committed& event, moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  io_.take(event);
  if (event.code != ec::none)
    fail(event.code);
  else if (end_.is_done() && !failed())
    fail(ec::retry);
  else if (loaded_ && !failed() && !end_.has_begun())
    pushes_.go_on();
}

void inbox::step(const rows& event, moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  if (failed() || !io_.expects(event))
    return;
  if (event.code != ec::none && !io_.may_fail(event))
    return fail(event.code);
  io_.take(event);
  if (loaded_ && !end_.has_begun())
    pushes_.go_on();
}

template <class Event>
void inbox::take(Event&& x) {
  if constexpr (requires { rare_->closing.turns_away(x); })
    if (!state_.is_open() && rare().closing.turns_away(x))
      return;
  if constexpr (requires { this->on(std::forward<Event>(x)); })
    on(std::forward<Event>(x));
  else
    ask_all([&x](auto&&... parts) { return (taken_by(parts, x) || ...); });
}

void inbox::on(requests&& x) {
  state_.use();
  state_.out->time(stage::wait, x.read_at, state_.now.steady);
  auto is_here = [&] { return state_.device_of(x.from->session) != nullptr; };
  auto let_in_before =
    x.from->user == state_.id && x.from->device && !x.from->quiet && !failed() && !is_here();
  if (let_in_before) // By an earlier life.
    take_back(*x.from);
  auto thrown_out = let_in_before && !is_here();
  for (auto& item : x.items) {
    waiting_request waiting{x.from, std::move(item)};
    if (failed())
      io_.refuse(waiting, state_.failure);
    else if (auto wrong = authorize_forwarded(*x.from, waiting.what.body); wrong != ec::none)
      io_.refuse(waiting, wrong);
    else if (member_.is_foreign(*x.from))
      member_.turn_away(waiting, [this](const waiting_request& y) { decide(y); });
    else if (!thrown_out && has_policy(waiting))
      decide(waiting);
  }
}

/// Refuses the request if the policy of the tenant could not be read, or if a bound key has stayed
/// logged in while its tenant was closed.
bool inbox::has_policy(const waiting_request& x) {
  auto& policy = state_.tenant_policy;
  if (policy.is_of_none() || std::holds_alternative<wire::ack>(x.what.body))
    return true;
  auto wrong = policy.has_failed() || !x.from->bound ? policy.failure() : policy.why_closed();
  if (wrong != ec::none)
    io_.refuse(x, wrong);
  return wrong == ec::none;
}

void inbox::decide(const waiting_request& x) {
  auto ask = [this, &x](auto& body) {
    return ask_all([&](auto&&... parts) { return (decided_by(parts, x, body) || ...); });
  };
  if (!x.what.body.visit(ask))
    io_.refuse(x, ec::unsupported);
}

void inbox::on(const show& x) {
  state_.show_everywhere(x);
}

void inbox::on(const hashed& x) {
  io_.take(x);
}

void inbox::on(const check_user& x) {
  state_.use();
  if (member_.turns_away(x))
    return;
  contacts_.when_known([this, x] {
    constexpr std::chrono::microseconds young_for = limits::young_account_for;
    user_checked what{state_.id, state_.is_open(), !state_.places.has_place_for_room()};
    what.chats_full = !state_.places.has_place_for_chat();
    using list = wire::contact_list;
    what.contacts_full = contacts_.is_full(list::contacts, limits::contacts_per_user);
    what.blocks_full = contacts_.is_full(list::blocked, limits::contacts_per_user);
    what.asking_full = contacts_.is_full(list::asking, limits::contact_requests);
    what.refuses = presence_.has_blocked(x.host);
    what.invited_only = !presence_.is_among(x.host, state_.privacy().add);
    what.young =
      state_.account && state_.now.trusted() < state_.account->created + young_for.count();
    what.write = state_.privacy().write;
    what.locked = what.exists && state_.is_locked();
    what.service = what.exists && state_.account->role == record::role::service;
    what.confined = state_.is_confined();
    what.denied = state_.denied();
    what.outsider = x.as_outsider;
    what.closed = state_.account && !state_.is_open();
    what.has_keys = what.exists
                    && (state_.account->keys_version != 0
                        || std::ranges::any_of(state_.account->devices, &record::device::has_keys));
    what.blocks_one =
      std::ranges::any_of(x.among, [this](user_id y) { return presence_.has_blocked(y); });
    auto is_person = what.exists && state_.account->role == record::role::person;
    if (!is_person || x.host == state_.id || presence_.is_among(x.host, wire::audience::contacts))
      return limits_.count(x, what);
    unlisted_.check([this, x, what](bool reached) mutable {
      what.unlisted_full = reached;
      limits_.count(x, what);
    });
  });
}

void inbox::on(const contact_news& x) {
  contacts_.take(x, [this, id = x.conversation](bool block_changed) {
    if (auto chat = state_.list.find(id); chat != state_.list.end())
      receipts_.add(id, chat->second); // Others may know more from now on.
    if (block_changed)
      receipts_.add_all(true);
    if (block_changed || state_.privacy().mention == wire::audience::contacts)
      pushes_.before_change_of_all();
    state_.list.forget_mentions();
    if (rare_)
      rare_->closing.go_on(id);
  });
}

void inbox::on(const token_news& x) {
  if (failed())
    return;
  if (x.what.what == record::token_claim::verb::drop)
    pushes_.drop(x);
  else
    rare().owners.take(x);
}

/// An order that a slow link has kept must not touch a tenant that was resumed or made again.
void inbox::on(const tenant_news& x) {
  using enum record::tenant_order::verb;
  if (failed())
    return;
  state_.use();
  auto what = x.what.what;
  auto is_own = state_.tenant() == x.what.tenant;
  if (what == announce || what == go_on)
    return tenant_.take(x);
  if (is_own && state_.tenant_policy.why_closed() != ec::none)
    disconnect(state_.devices_online(), ec::locked);
  if (what == end_user && is_own) {
    if (state_.tenant_policy.state() == wire::tenant_state::deleting)
      end_.begin(x);
    return;
  }
  auto change = what == forget_conversation ? unlist(x.confirms.conversation) : effect{};
  if (what == forget_conversation)
    change.erase(keys::unlisted(state_.id, x.confirms.conversation));
  if (what == end_user)
    for (auto kind : {keys::entry_kind::guest, keys::entry_kind::user})
      change.erase(keys::tenant_entry(tenant_owner(x.what.tenant), kind, state_.id));
  io_.commit(std::move(change), [this, done = x.confirms] {
    state_.out->tell_relay(shard_of(done.conversation), done);
  });
}

void inbox::on(const tick& x) {
  if (failed() || !loaded_)
    return;
  heads_.tick();
  rests_.tick();
  tenant_.tick();
  if (state_.devices.empty() && heads_.deadline() == never)
    conversations_.ask_again(); // A request may wait for a head that no room is asked for.
  if (x.skipped) {
    contacts_.expect_next();
    pushes_.forget_rates();
  }
  contacts_.tick();
  presence_.tick();
  for (auto session : delivery_.resend_late())
    drop(session, ec::unresponsive);
}

std::chrono::microseconds inbox::next_deadline() const {
  if (end_.has_begun())
    return never;
  return earliest(tenant_.deadline(), heads_.deadline(), cursors_.deadline(), receipts_.deadline(),
                  presence_.deadline(), delivery_.deadline(), rests_.deadline(), pushes_.deadline(),
                  state_.devices.empty() ? passivation_at() : contacts_.deadline());
}

bool inbox::idle(moment now) const {
  return loaded_ && tenant_.deadline() == never && state_.devices.empty() && io_.idle()
         && (!rare_ || rare_->files.idle()) && heads_.idle() && receipts_.idle()
         && cursors_.deadline() == never && rests_.deadline() == never && presence_.idle()
         && pushes_.idle() && now.steady >= forgotten_at();
}

/// Notifications may go on long after that. Their own deadlines and results bring the next step.
std::chrono::microseconds inbox::passivation_at() const noexcept {
  return pushes_.idle() ? forgotten_at() : never;
}

std::chrono::microseconds inbox::forgotten_at() const noexcept {
  return std::max({state_.last_used + limits::inbox_idle, logins_.guesses_forgotten_at(),
                   rare_ ? rare_->copies.needed_until() : std::chrono::microseconds{}});
}

void inbox::fail(ec code) {
  state_.failure = code;
  io_.fail(code); // Answers come before a connection is closed.
  for (auto& x : state_.devices)
    if (auto& last = state_.out->parcel_for(x.who->session);
        code == ec::retry || code == ec::storage_full)
      last.ended = true; // The shard has another leader, or this inbox another life.
    else
      last.close = code;
  state_.devices.clear();
  early_.clear();
}

} // namespace parley::core
