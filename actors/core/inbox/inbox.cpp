#include "actors/core/inbox/inbox.hpp"

#include "actors/core/access/authorize.hpp"
#include "actors/core/base/earliest.hpp"
#include "actors/core/base/handlers.hpp"
#include "actors/core/inbox/list/list_needs.hpp"
#include "actors/core/inbox/people/profile_pushes.hpp"
#include "actors/core/jobs/disk_policy.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/safety.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// Contacts and privacy settings decide which mentions count.
void push_rows_with_mentions(const conversation_list& all, list_answers& to) {
  for (auto& [id, x] : all)
    if (x.behind() != 0 && (x.counted.any_mention || !x.is_counted()))
      to.push_soon(id);
}

} // namespace

inbox::inbox(user_id id, writer_id writer, uint64_t epoch)
    : state_(id, epoch), io_(state_, writer), member_(state_, io_),
      pushes_(state_, io_, presence_, devices_, cursors_, store_), sessions_(state_, io_),
      presence_(state_, io_), heads_(state_, [this](conversation_id x) { head_known(x); }),
      cursors_(state_, io_, sessions_, pushes_), receipts_(state_, presence_),
      delivery_(state_, io_, presence_, heads_, cursors_, receipts_),
      store_(state_, io_, heads_, pushes_, [this] { list_loaded(); }),
      probe_(state_, io_, [this](shard_mask x) { shards_returned(x); }),
      index_(state_, io_, store_), counter_(state_, io_, presence_),
      rests_(state_, io_, heads_, store_, index_, counter_, cursors_, receipts_, presence_,
             pushes_),
      list_(state_, io_, heads_, store_, counter_, rests_, pushes_),
      conversations_(state_, io_, heads_, store_, counter_, list_, receipts_, presence_, pushes_),
      contacts_(state_, io_, presence_),
      devices_(state_, io_, sessions_, [this](auto& which, ec why) { disconnect(which, why); }),
      quiet_(state_, io_, devices_),
      logins_(
        state_, io_, devices_, quiet_, [this](auto& which, ec why) { disconnect(which, why); },
        [this](auto& x, origin&& caller, auto& known, auto token, auto resume) {
          welcome(x, std::move(caller), known, std::move(token), std::move(resume));
        }),
      profile_(state_, io_, presence_), limits_(state_, io_, presence_), unlisted_(state_, io_),
      app_users_(state_, io_, devices_, [this](auto& which, ec why) { disconnect(which, why); }) {
  // nop
}

inbox::rare_parts::rare_parts(inbox& owner)
    : jobs(owner.state_, owner.io_), files(owner.state_, owner.io_),
      feed(owner.state_, owner.io_, owner.presence_),
      closing(owner.state_, owner.io_, jobs, owner.devices_, owner.contacts_, owner.pushes_,
              [&owner](auto& which, ec why) { owner.disconnect(which, why); }),
      cases(owner.state_, owner.io_),
      privacy(owner.state_, owner.io_, owner.presence_, owner.receipts_, owner.pushes_),
      erasing(owner.state_, owner.io_, jobs, owner.contacts_), finder(owner.state_, owner.io_),
      keys(owner.state_, owner.io_, owner.presence_), vault(owner.state_, owner.io_),
      erasure(owner.state_, owner.io_, jobs, closing, files,
              [&owner](auto& which, ec why) { owner.disconnect(which, why); }),
      deletion(owner.state_, jobs, owner.pushes_), exports(owner.state_, owner.io_) {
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
  std::vector<query> queries{query::of_row(keys::account(state_.id)), store_.first_query(),
                             contacts_.first_query()};
  if (reads_settings_)
    queries.push_back(query::of_row(keys::settings(shard)));
  io_.load_unconfirmed(std::move(queries), [this](const rows& x) {
    for (auto& row : x.results[0])
      state_.account = record::decode<record::account>(row.value.bytes());
    if (state_.account) {
      state_.listed.load(state_.id, *state_.account);
      state_.cataloged = catalog::entries{*state_.account};
      state_.note_profile();
    }
    if (reads_settings_)
      take_settings_row(x.results[3], state_.settings, *state_.out);
    contacts_.start(x.results[2], [this, list = x.results[1]] {
      store_.load(list, [this] { pushes_.load([this] { take_early_events(); }); });
    });
  });
}

void inbox::take_early_events() {
  if (!loaded_ && !early_.empty() && std::ranges::all_of(early_, is_fan_out))
    state_.last_used -= limits::inbox_idle; // A large room must not keep all its inboxes awake.
  loaded_ = true;
  holds_events_ = false;
  auto events = std::exchange(early_, {});
  for (auto at = events.begin(); at != events.end(); ++at)
    if (state_.is_being_deleted)
      take_while_ending(*at);
    else if (is_ready(*at, {at + 1, events.end()}))
      at->visit([this](auto& x) { take(std::move(x)); });
    else
      early_.push_back(std::move(*at));
  has_unread_ = false;
}

/// Events keep their order behind one that waits. Only the news of rooms overtakes, which must not
/// be dropped where it is all that activates a conversation.
bool inbox::is_ready(const inbox_event& x, std::span<const inbox_event> later) {
  auto indexed = state_.list.indexed;
  if (indexed
      && (std::holds_alternative<new_messages>(x) || std::holds_alternative<show>(x)
          || std::holds_alternative<row_changed>(x) || std::holds_alternative<head>(x)))
    return true;
  auto is_plain =
    state_.account && state_.account->tenant.empty() && state_.tenant_policy.is_of_none();
  holds_events_ = holds_events_ || !(is_plain || member_.ready(x, [this] { take_early_events(); }))
                  || (has_app_words(state_.settings)
                      && !member_.knows_app_words(x, [this] { take_early_events(); }))
                  || (indexed && !has_entries_for(x, later)) || !knows_kept_mute(x);
  return !holds_events_;
}

/// Returns false if rows of the list have to be read first. Those of later events are read with
/// them.
bool inbox::has_entries_for(const inbox_event& x, std::span<const inbox_event> later) {
  list_needs needs{state_, has_unread_ || pushes_.has_token()};
  needs.add(x);
  if (needs.empty())
    return true;
  for (auto& event : later)
    needs.add(event);
  auto resume = [this, unread = needs.unread] {
    has_unread_ = unread;
    take_early_events();
  };
  auto read = [this, entries = std::move(needs.entries), lookups = std::move(needs.lookups),
               resume] {
    store_.activate(entries, [this, lookups, resume] { store_.look_up(lookups, resume); });
  };
  if (needs.all)
    store_.activate_all(resume);
  else if (needs.unread)
    store_.activate_unread(0, read);
  else
    read();
  return false;
}

/// Lets the parts continue whose work may have become possible in this step.
void inbox::go_on() {
  if (rare_)
    rare_->jobs.go_on();
  if (!loaded_ || failed() || state_.is_being_deleted)
    return;
  if (state_.has_new_profile) [[unlikely]] {
    state_.has_new_profile = false;
    io_.commit({}, [this] { announce_profile_change(state_); });
  }
  member_.meter_activity();
  heads_.go_on();
  pushes_.go_on();
  index_.go_on();
  rests_.go_on();
  if (state_.list.looked_up.size() > limits::resting_list && store_.may_write())
    state_.list.looked_up.clear();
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
  handle(event);
  finish_empty_commits();
}

void inbox::step(const committed& event, moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  handle(event);
  finish_empty_commits();
}

void inbox::step(const rows& event, moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
  handle(event);
  finish_empty_commits();
}

void inbox::finish_empty_commits() {
  while (auto done = io_.empty_commits())
    handle(*done);
}

void inbox::handle(inbox_event& event) {
  if (state_.is_being_deleted && !failed()) {
    take_while_ending(event);
    return go_on();
  }
  if (!failed() && !std::holds_alternative<tick>(event) && !(loaded_ && is_ready(event))) {
    if (early_.size() < limits::backlog)
      early_.push_back(std::move(event));
    return;
  }
  event.visit([this](auto& x) { take(std::move(x)); });
  if (!failed() && !state_.is_being_deleted) {
    cursors_.tick();
    receipts_.tick();
  }
  go_on();
}

void inbox::handle(const committed& event) {
  io_.take(event);
  if (event.code != ec::none)
    fail(event.code);
  else if (state_.is_being_deleted && rare_->deletion.is_done() && !failed())
    fail(ec::retry);
  go_on();
}

void inbox::handle(const rows& event) {
  if (failed() || !io_.expects(event))
    return;
  if (event.code != ec::none && !io_.may_fail(event))
    return fail(event.code);
  io_.take(event);
  go_on();
}

template <class Event>
void inbox::take(Event&& x) {
  writer_io::reserve_scope reserve{io_, may_use_reserve(x)};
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
    writer_io::reserve_scope reserve{io_, may_use_reserve(waiting)};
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
  else if (std::holds_alternative<wire::set_privacy>(x.what.body))
    push_rows_with_mentions(state_.list, list_);
}

void inbox::on(const show& x) {
  state_.show_everywhere(x);
  if (x.live)
    introduce_live_sender(state_, io_, x.bytes);
}

void inbox::on(const hashed& x) {
  io_.take(x);
}

void inbox::on(const check_user& x) {
  state_.use();
  if (member_.turns_away(x))
    return;
  contacts_.when_counted([this, x] {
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
    what.locked = what.exists && (state_.is_locked() || state_.is_deactivated());
    what.service = what.exists && state_.account->role == record::role::service;
    what.confined = state_.is_confined();
    what.denied = state_.denied();
    what.in_default_directory =
      state_.account && state_.account->directory == app_of(state_.settings).directory;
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
  if (effect mark; state_.list.indexed) { // After a crash, the chat's receipt must be compared.
    state_.put_active(mark, x.conversation);
    io_.commit(std::move(mark), [] {});
  }
  contacts_.take(x, [this, id = x.conversation](bool block_changed) {
    if (auto chat = state_.list.find(id); chat != state_.list.end())
      receipts_.add(id, chat->second); // Others may know more from now on.
    if (block_changed)
      receipts_.add_all(true);
    if (block_changed || state_.privacy().mention == wire::audience::contacts)
      pushes_.before_change_of_all();
    state_.list.forget_mentions();
    push_rows_with_mentions(state_.list, list_);
    if (rare_)
      rare_->closing.go_on(id);
  });
}

void inbox::on(const token_news& x) {
  if (!failed())
    pushes_.drop(x);
}

void inbox::on(const job_news& x) {
  using enum record::job_order::verb;
  if (failed())
    return;
  state_.use();
  auto what = x.what.what;
  if (what == erase_account || what == account_purged)
    rare().erasure.take(x);
  else if (what == shut_out || what == end_user)
    follow_tenant(x);
  else
    drop_conversation(x);
}

/// An order that a slow link has kept must not touch a tenant that was resumed or made again.
void inbox::follow_tenant(const job_news& x) {
  auto is_own = state_.tenant() == x.what.tenant;
  auto is_deleted = state_.tenant_policy.state() == wire::tenant_state::deleting;
  if (is_own
      && state_.tenant_policy.why_closed() != ec::none) // At `revoked` devices drop their cache.
    disconnect(state_.devices_online(), is_deleted ? ec::revoked : ec::locked);
  auto ends = x.what.what == record::job_order::verb::end_user;
  if (ends && is_own) {
    if (is_deleted && !rare().erasure.is_releasing())
      rare().deletion.begin(x.confirms);
    return;
  }
  auto confirm = [this, done = x.confirms] {
    state_.out->tell_relay(shard_of(done.conversation), done);
  };
  if (is_own && !is_deleted && state_.format >= record::format_with_lifecycle) {
    if (!state_.account->metered)
      io_.commit(state_.account_row(), [] {});
    return rare().files.meter(confirm);
  }
  effect change;
  if (ends)
    for (auto kind : {keys::entry_kind::guest, keys::entry_kind::user})
      change.erase(keys::tenant_entry(tenant_owner(x.what.tenant), kind, state_.id));
  io_.commit(std::move(change), confirm);
}

void inbox::on(const tick& x) {
  if (failed() || !loaded_)
    return;
  heads_.tick();
  if (state_.list.absent.all() != 0)
    delivery_.seed_new_devices();
  rests_.tick();
  store_.tick();
  probe_.tick();
  list_.tick();
  if (x.skipped) {
    contacts_.expect_next();
    pushes_.forget_rates();
  }
  contacts_.tick();
  presence_.tick();
  retry_outdated_profiles(state_, io_);
  for (auto session : delivery_.resend_late())
    drop(session, ec::unresponsive);
}

std::chrono::microseconds inbox::next_deadline() const {
  auto of_jobs = rare_ ? rare_->jobs.runner.deadline() : never;
  if (state_.is_being_deleted)
    return of_jobs;
  return earliest(of_jobs, store_.deadline(), probe_.deadline(), list_.deadline(),
                  heads_.deadline(), cursors_.deadline(), receipts_.deadline(),
                  presence_.deadline(), delivery_.deadline(), rests_.deadline(), pushes_.deadline(),
                  state_.devices.empty()
                    ? passivation_at()
                    : std::min(contacts_.deadline(), state_.profiles_retry_at));
}

bool inbox::idle(moment now) const {
  return loaded_ && !has_jobs() && state_.devices.empty() && io_.idle()
         && (!rare_ || rare_->files.idle()) && heads_.idle() && receipts_.idle()
         && cursors_.deadline() == never && (rests_.deadline() == never || !store_.may_write())
         && presence_.idle() && pushes_.idle() && now.steady >= forgotten_at();
}

/// Notifications may go on long after that. Their own deadlines and results bring the next step.
std::chrono::microseconds inbox::passivation_at() const noexcept {
  return pushes_.idle() && !has_jobs() ? forgotten_at() : never;
}

std::chrono::microseconds inbox::forgotten_at() const noexcept {
  return std::max(state_.last_used + limits::inbox_idle, logins_.guesses_forgotten_at());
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
