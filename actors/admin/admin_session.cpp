#include "actors/admin/admin_session.hpp"

#include "actors/audit.hpp"
#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "schema/admin/admin_audit.hpp"
#include "schema/limits/requests.hpp"

#include <utility>
#include <variant>
#include <vector>

namespace parley {

namespace {

const auto wrong_version =
  "this node speaks version " + std::to_string(admin::protocol_version) + " of the admin protocol";

} // namespace

void admin_session_state::start(caf::io::connection_handle connection,
                                admin_endpoint_ptr endpoint) {
  connection_ = connection;
  endpoint_ = std::move(endpoint);
  peer_ = self->remote_addr(connection_);
  if (auto certificate = endpoint_->tls.load())
    tls_ = std::make_unique<core::tls>(std::move(certificate));
  heard_at_ = now_of(self).steady;
  self->configure_read(connection_, caf::io::receive_policy::at_most(limits::session_read_bytes));
  self->delayed_send(self, limits::login_within, tick{});
}

// -- input ------------------------------------------------------------------------

void admin_session_state::receive(const caf::io::new_data_msg& x) {
  if (phase_ == phase::closing)
    return;
  heard_at_ = now_of(self).steady;
  std::string_view arrived{x.buf.data(), x.buf.size()};
  std::vector<char> plain;
  if (tls_) {
    auto is_whole = tls_->open(arrived, plain);
    send({}); // The handshake's part.
    if (!is_whole)
      return end(0, ec::malformed);
    arrived = {plain.data(), plain.size()};
  }
  input_.feed(arrived);
  work_through();
}

void admin_session_state::work_through() {
  while (phase_ == phase::fresh || phase_ == phase::greeted) {
    auto bytes = input_.next();
    if (!bytes)
      break;
    auto x = admin::decode_request(*bytes);
    if (!x)
      return end(0, ec::malformed);
    take(*x, *bytes);
  }
  if (phase_ == phase::closing)
    return;
  if (input_.error() != ec::none)
    end(0, input_.error());
  else if (input_.buffered() > limits::admin_frame_bytes)
    end(0, ec::too_large);
}

void admin_session_state::take(const admin::request& x, const frame& bytes) {
  if (auto greeting = std::get_if<admin::hello>(&x.body))
    return greet(x.number, *greeting);
  if (phase_ == phase::fresh)
    return end(x.number, ec::hello_first);
  if (x.number == 0)
    return end(0, ec::malformed);
  if (!by_.name.empty() && !endpoint_->identify(key_, peer_)) {
    auto expired = endpoint_->check_expiry(key_);
    return expired.ok() ? end(x.number, ec::wrong_credentials, "this operator's key was removed")
                        : end(x.number, expired.code, expired.text);
  }
  phase_ = phase::asking;
  spawn_admin_query(self->system(), {bytes, by_, key_, counted_}, admin_session_actor{self},
                    endpoint_);
}

void admin_session_state::greet(uint64_t number, const admin::hello& x) {
  if (x.version != admin::protocol_version)
    return end(number, ec::version, wrong_version);
  if (x.agent.size() > limits::agent_bytes)
    return end(number, ec::too_large);
  refusal_ = endpoint_->dir->settings_known(); // First, for they may come at any moment.
  auto known = endpoint_->identify(x.key, peer_);
  if (!known) {
    if (refusal_.ok())
      refusal_ = endpoint_->check_expiry(x.key);
    if (refusal_.ok())
      refusal_ = {ec::wrong_credentials, "wrong admin key"};
    audit("event=admin-refused from={} reason={}", peer_,
          refusal_.code == ec::retry           ? "not-ready"
          : refusal_.code == ec::token_expired ? "expired-key"
                                               : "wrong-key");
    phase_ = phase::refusing;
    number_ = number;
    self->delayed_send(self, limits::admin_refusal_after, overdue{});
    return;
  }
  key_ = x.key;
  by_ = *std::move(known);
  if (std::exchange(phase_, phase::greeted) == phase::fresh)
    audit("event=admin-connected from={} key={}", peer_, admin::name_of_key(by_));
  reply(number, admin::welcome{admin::protocol_version, "parleyd"});
}

// -- output -----------------------------------------------------------------------

void admin_session_state::answer(const frame& x) {
  if (phase_ != phase::asking)
    return;
  phase_ = phase::greeted;
  write(x);
  work_through();
}

void admin_session_state::reply(uint64_t number, admin::reply_body body) {
  write(admin::encode(admin::reply{number, std::move(body)}));
}

void admin_session_state::send(std::string_view plain) {
  if (tls_)
    tls_->seal(plain, self->wr_buf(connection_));
  else
    self->write(connection_, plain.size(), plain.data());
  self->flush(connection_);
}

void admin_session_state::write(const frame& bytes) {
  send(bytes.bytes());
  if (phase_ != phase::closing && self->wr_buf(connection_).size() > limits::session_queue_bytes)
    end(0, ec::unresponsive);
}

// -- time and the end -------------------------------------------------------------

void admin_session_state::stop_waiting() {
  if (phase_ == phase::refusing)
    end(number_, refusal_.code, refusal_.text);
  else if (phase_ == phase::deserted)
    leave();
}

void admin_session_state::look_after() {
  if (phase_ == phase::deserted || phase_ == phase::closing)
    return;
  auto now = now_of(self).steady;
  if (phase_ == phase::fresh || now >= heard_at_ + limits::dead_after)
    return end(0, ec::idle);
  self->delayed_send(self, limits::login_within, tick{});
}

void admin_session_state::end(uint64_t number, ec why, std::string_view text) {
  phase_ = phase::closing;
  log::info("event=admin-closed peer={} reason={}", peer_, name_of(why));
  reply(number, admin::error{why, text.empty() ? text_of(why) : text});
  self->close(connection_);
  leave(); // Who closes is not told that it is closed.
}

void admin_session_state::lost() {
  if (phase_ != phase::refusing)
    return leave();
  phase_ = phase::deserted; // Its place is taken all the same until it is due.
}

void admin_session_state::leave() {
  --endpoint_->connections;
  self->quit();
}

admin_session_actor::behavior_type
admin_session(broker_of<admin_session_actor, admin_session_state> self,
              caf::io::connection_handle connection, admin_endpoint_ptr endpoint) {
  self->state.start(connection, std::move(endpoint));
  return {
    [self](const caf::io::new_data_msg& x) { self->state.receive(x); },
    [self](const caf::io::connection_closed_msg&) { self->state.lost(); },
    [self](const frame& x) { self->state.answer(x); },
    [self](overdue) { self->state.stop_waiting(); },
    [self](tick) { self->state.look_after(); },
  };
}

void fork_admin_session(admin_listener_actor::broker_pointer parent,
                        caf::io::connection_handle connection, admin_endpoint_ptr endpoint) {
  parent->fork(admin_session, connection,
               endpoint); // CAF 0.17.6 forwards twice: never move into it.
}

} // namespace parley
