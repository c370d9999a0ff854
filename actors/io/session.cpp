#include "actors/io/session.hpp"

#include "actors/actor_info.hpp"
#include "actors/audit.hpp"
#include "actors/carry.hpp"
#include "actors/core/access/audit_events.hpp"
#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "actors/trace.hpp"
#include "schema/client/request_name.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/requests.hpp"

#include <caf/io/scribe.hpp>

#include <algorithm>

namespace parley {

namespace {

constexpr std::string_view tls_handshake = "\x16\x03";

} // namespace

void session_state::start(caf::io::connection_handle connection, directory_ptr directory,
                          size_t thread, bool behind_proxy) {
  behind_proxy_ = behind_proxy;
  connection_ = connection;
  dir_ = std::move(directory);
  surplus_ = ++dir_->connections > dir_->connections_max;
  dir_->meters.add(counted::connections);
  id_ = dir_->next_session(thread);
  come_from(self->remote_addr(connection_));
  unsent_ = &self->wr_buf(connection_);
  scribe_ = self->scribe_of(connection_);
  self->configure_read(connection_, caf::io::receive_policy::at_most(limits::session_read_bytes));
  this->thread().sessions.open(id_, session_actor{self}, this);
  if (dir_->draining)
    self->send(self, drain{}); // Accepted just before.
}

/// Limits count for where the client is. Behind a proxy that is known with the first request,
/// before anything else was said.
void session_state::come_from(const std::string& address) {
  if (address_ != nullptr)
    dir_->address_limits.leave(*address_, now());
  address_ =
    surplus_ ? nullptr : dir_->address_limits.come(address, now(), dir_->web.trusts(address));
  core.emplace(*dir_, *this, id_, address_);
  if (address_ == nullptr)
    refuse(limits::farewell_heard_for); // Its first request shows in which protocol to refuse it.
}

void session_state::refuse(time after) {
  parcel refusal{id_, {}, {}, ec::too_many_connections};
  if (!core->take(refusal))
    self->delayed_send(self, after, std::move(refusal));
}

void session_state::pass_on(std::string_view frames) {
  if (address_ == nullptr && !frames.empty())
    refuse({});
  core->receive(frames);
}

session_state::~session_state() {
  if (!dir_)
    return;
  thread().sessions.close(id_);
  if (address_ != nullptr)
    dir_->address_limits.leave(*address_, core->heard_at());
}

io_thread& session_state::thread() const {
  return dir_->io_threads[dir_->thread_of(id_)];
}

void session_state::end() {
  unsent_ = nullptr;
  scribe_ = nullptr;
  core->closed();
  --dir_->connections;
  self->quit();
}

void session_state::receive(std::string_view bytes) {
  if (silent_ && bytes.starts_with(tls_handshake))
    log::info("event=tls-refused peer={} reason=\"this port has no certificate\"", from());
  if (std::exchange(silent_, false)
      && (behind_proxy_ || core::web_connection::begins_with(bytes.front())))
    web_ = std::make_unique<core::web_connection>(
      behind_proxy_ ? dir_->web_behind_proxy : dir_->web, thread().web,
      self->remote_addr(connection_), std::to_string(id_.value), now());
  if (!web_)
    return pass_on(bytes);
  std::vector<char> frames;
  auto goes_on = web_->receive(bytes, now(), frames, *unsent_);
  serve_web(goes_on, std::move(frames));
}

/// Takes what the web connection has to say to the core, and back, until neither has anything.
void session_state::serve_web(bool goes_on, std::vector<char> frames) {
  do {
    report_http_answers(); // Before another request logs in, or a proxy names another client.
    if (web_->changed_client())
      come_from(web_->client());
    if (auto advice = web_->take_advice(); !advice.empty())
      log::info("event=web-refused peer={} text={}", web_->client(), advice);
    flush();
    pass_on({frames.data(), frames.size()}); // None if it was a pong: the client is there.
    if (unsent_ == nullptr)
      return;
    frames.clear();
    goes_on = goes_on && web_->go_on(now(), frames, *unsent_);
  } while (goes_on && !frames.empty());
  report_http_answers();
  flush();
  if (!goes_on)
    return close_soon(ec::none);
  if (std::exchange(reads_, web_->may_read()) != reads_)
    read(reads_);
  if (web_->is_waiting())
    go_on_soon();
}

void session_state::report_http_answers() {
  auto& answered = web_->answered();
  for (auto& x : answered) {
    dir_->http_meters.add(x);
    auto has_failed = x.status >= 400;
    if (!has_failed && (x.may_wait || x.took < limits::slow_http_answer))
      continue;
    auto tenant = x.is_logged_in ? std::string_view{core->who().tenant} : "";
    auto ms = x.took / std::chrono::milliseconds{1};
    if (has_failed)
      log::info("event=http-failed route={} status={} code={} ms={} tenant={} request={}/{}",
                x.route, x.status, x.code == ec::none ? "" : name_of(x.code), ms, tenant, id_.value,
                x.request);
    else
      log::info("event=http-slow route={} status={} ms={} tenant={} request={}/{}", x.route,
                x.status, ms, tenant, id_.value, x.request);
  }
  answered.clear();
  if (!web_->answers_requests())
    answered.shrink_to_fit();
}

/// A client that reads fast is not kept waiting, and one that does not costs little.
void session_state::go_on_soon() {
  constexpr std::chrono::milliseconds shortest{2};
  constexpr std::chrono::milliseconds longest = limits::unread_looked_at_after;
  if (now() < look_at_)
    return;
  patience_ =
    unread() < limits::web_unread_bytes ? shortest : std::clamp(2 * patience_, shortest, longest);
  look_at_ = now() + patience_;
  self->delayed_send(self, patience_, tick{});
}

/// The web connection may have more to ask once the core has answered.
void session_state::follow_answers() {
  if (web_ && web_->follows_answers() && unsent_ != nullptr)
    serve_web(true, {});
}

void session_state::deliver(parcel& x) {
  core->deliver(x);
  follow_answers();
}

void session_state::step(tick x) {
  if (web_ && !web_->step(now(), *unsent_))
    return close(ec::idle);
  if (web_)
    flush();
  core->step(x);
  follow_answers();
}

void session_state::step(const unsure& x) {
  core->step(x);
  follow_answers();
}

/// A request over HTTP that is on its way is answered first.
void session_state::finish() {
  if (!web_ || !web_->finish())
    core->end();
}

// -- the connection ---------------------------------------------------------------------

session_state::time session_state::now() const {
  return steady_now_of(self);
}

time_us session_state::wall_time() const {
  return now_of(self, *dir_).trusted();
}

void session_state::write(std::string_view bytes) {
  if (web_)
    web_->write(bytes);
  else if (unsent_ != nullptr)
    unsent_->insert(unsent_->end(), bytes.begin(), bytes.end());
  dir_->meters.add(counted::written_bytes, bytes.size());
}

void session_state::flush() {
  if (web_ && unsent_ != nullptr)
    web_->flush(now(), *unsent_);
  if (scribe_ != nullptr)
    scribe_->flush();
}

size_t session_state::unread() const {
  return unsent_ == nullptr ? 0 : unsent_->size();
}

void session_state::read(bool yes) {
  if (yes && web_ && !web_->may_read())
    return;
  if (yes)
    return self->trigger(connection_);
  self->halt(connection_);
  self->delayed_send(self, limits::unread_looked_at_after, tick{});
}

void session_state::close(ec why) {
  say_why(why);
  self->close(connection_);
  end(); // Whoever closes is not told that it is closed.
}

void session_state::close_soon(ec why) {
  say_why(why);
  self->delayed_send(self, limits::farewell_heard_for, drain{});
}

/// As WebSockets end, or as the answer to an open request; from then on the client is not answered
/// any more.
void session_state::say_why(ec why) {
  if (!web_ || unsent_ == nullptr)
    return;
  if (std::vector<char> unasked; web_->finish())
    web_->go_on(now(), unasked, *unsent_);
  report_http_answers();
  web_->close(why, *unsent_);
  self->flush(connection_);
}

bool session_state::asks_who_is_silent() const {
  return web_ != nullptr;
}

bool session_state::speaks_http() const {
  return web_ && web_->answers_requests();
}

// -- the node ---------------------------------------------------------------------------

/// All for rooms, so that it keeps its order, and profiles.
void session_state::hand_to_screener(actions& what) {
  auto has_profile = [](const inbox_mail& x) {
    auto asked = std::get_if<requests>(&x.what);
    return asked != nullptr && std::ranges::any_of(asked->items, [](const request& y) {
             return std::holds_alternative<wire::set_profile>(y.body);
           });
  };
  if (!what.rooms.empty())
    detail::send_home(self, dir_->screener, room_mails{std::exchange(what.rooms, {})});
  for (auto& x : std::exchange(what.inboxes, {}))
    if (has_profile(x))
      detail::send_home(self, dir_->screener, inbox_mails{{std::move(x)}});
    else
      what.inboxes.push_back(std::move(x));
}

void session_state::carry(actions&& what) {
  if (dir_->settings.has_before_send() && !core->who().is_service())
    hand_to_screener(what);
  parley::carry(self, *dir_, {id_.value}, std::move(what));
}

void session_state::set_watch(conversation_id room, core::watch_mode mode) {
  thread().watchers.set(room, id_, mode);
}

bool session_state::enter_logins(shard_id of) {
  thread().logins.set_round_trip(dir_->peers.longest_round_trip());
  return thread().logins.enter(id_, of);
}

void session_state::leave_logins(shard_id of) {
  auto& here = thread();
  for (auto next = here.logins.leave(of); next;) {
    auto session = here.sessions.find(*next);
    auto is_in = session != nullptr && session->sink->log_in_now();
    next = is_in ? here.logins.admit_next(of) : here.logins.leave(of);
  }
}

uint64_t session_state::client_addresses_changed() const {
  return dir_->peers.client_addresses_changed();
}

std::vector<std::string> session_state::other_client_addresses(user_id user) const {
  if (address_ == nullptr && !surplus_)
    return {}; // An address that is over its own limit is not sent on to other nodes.
  return dir_->other_client_addresses(user, id_, addresses());
}

std::string session_state::home_of(user_id user) const {
  return dir_->home_of(user, addresses());
}

bool session_state::has_leader(shard_id x) const {
  return dir_->replicas.empty() || dir_->groups[x.value].leader != 0;
}

/// A browser goes where it came from.
peer_book::kind_of_address session_state::addresses() const {
  return web_ ? &node_info::web : &node_info::clients;
}

// -- for operators ------------------------------------------------------------------------

std::string session_state::from() const {
  return web_ ? web_->client() : self->remote_addr(connection_);
}

std::string_view session_state::user() const {
  auto& name = core->who().name;
  return name.empty() ? std::string_view{"-"} : name;
}

/// Only a successful login tells the user's tenant.
void session_state::audit(const core::login_attempts::line& x) {
  auto& who = core->who();
  auto by = who.actor.empty() ? user() : std::string_view{who.actor};
  auto outcome = x.outcome != ec::none ? name_of(x.outcome) : x.is_pending ? "pending" : "done";
  auto is_about_user = x.change.target.empty();
  audit_with({{"tenant", x.change.tenant.empty() && is_about_user ? who.tenant : x.change.tenant},
              {"conversation", x.conversation ? in_hex(x.conversation) : ""},
              {"key", who.key.empty() ? "" : core::backend_name(who)},
              {"about", x.change.target},
              {"detail", x.change.detail}},
             "event={} user={} by={} from={} session={} outcome={}", x.what, x.user, by, from(),
             id_.value, outcome);
}

bool session_state::holds_for_audit(const outgoing& answer) {
  if (!flush_audit_log)
    return false;
  after_audit(self->system(), [dir = dir_, to = id_, answer] {
    hand_to_routers(*dir, {parcel{to, {answer}, {}}});
  });
  return true;
}

bool session_state::traces() const {
  return is_traced();
}

void session_state::trace_request(const request& x) {
  if (x.number != 0 && is_traced())
    log::debug("event=request request={}/{} what={} user={}", id_.value, x.number,
               wire::request_name(x.bytes), user());
}

void session_state::trace_answer(uint64_t request, ec outcome) {
  log::debug("event=answered request={}/{} outcome={}", id_.value, request,
             outcome == ec::none ? "done" : name_of(outcome));
}

void session_state::say_closed(ec why) {
  log::info("event=session-closed session={} user={} reason={}", id_.value, user(), name_of(why));
}

actor_info session_state::show() const {
  auto number = self->id() * dir_->io_threads.size() + dir_->thread_of(id_); // Ids are per thread.
  auto result = info_of("session", session_actor{self}, std::string{user()}, number);
  result.id = id_.value;
  result.user = core->who().user;
  result.waiting = core->on_their_way();
  result.open = core->credit().size();
  if (auto oldest = core->credit().oldest_timed())
    result.wait = {oldest->second, actor_wait::bit_of(oldest->first)};
  result.bytes = sizeof(*this) + sizeof(observed<session_actor::broker_base>) + core->footprint()
                 + (web_ ? sizeof(*web_) : 0) + (unsent_ == nullptr ? 0 : unsent_->capacity());
  return result;
}

facts session_state::describe() const {
  auto result = core->describe();
  result.insert(result.begin() + 2, {"from", from()});
  return result;
}

void session_state::describe_stall(caf::mailbox_element&, core::stall& out) const {
  out.of = std::to_string(id_.value);
}

session_actor::behavior_type session(broker_of<session_actor, session_state> self,
                                     caf::io::connection_handle connection, directory_ptr dir,
                                     size_t thread, bool behind_proxy) {
  self->state.start(connection, std::move(dir), thread, behind_proxy);
  describe_stalls_of(self);
  return take_letters(
    self,
    [](auto self, const caf::io::new_data_msg& x) {
      self->state.receive({x.buf.data(), x.buf.size()});
    },
    [](auto self, const caf::io::connection_closed_msg&) { self->state.end(); },
    [](auto self, parcel& x) { self->state.deliver(x); },
    [](auto self, tick x) { self->state.step(x); },
    [](auto self, const unsure& x) { self->state.step(x); },
    [](auto self, drain) { self->state.finish(); });
}

void fork_session(listener_actor::broker_pointer parent, caf::io::connection_handle connection,
                  directory_ptr dir, size_t thread, bool behind_proxy) {
  parent->fork(session, connection, dir, thread,
               behind_proxy); // CAF 0.17.6 forwards twice: never move into it.
}

} // namespace parley
