#include "tools/parleyctl/transfer/node_session.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "tools/text/printable.hpp"

#include <algorithm>
#include <thread>

namespace parley::ctl::transfer {

namespace {

/// The pause before a new connection, and the least one before a repeat.
constexpr std::chrono::milliseconds least_pause{50};

/// A node that refuses for so long may be cut off from the others.
constexpr std::chrono::seconds other_node_after{5};

} // namespace

refused::refused(const wire::error& x)
    : command_failed(failed, text::printable(x.text.empty() ? text_of(x.code) : x.text)),
      code(x.code) {
  if (x.retryable)
    pause = std::max(least_pause, std::chrono::milliseconds{x.retry_after_ms});
}

wire::server_body node_session::decode(const frame& bytes) {
  return std::move(wire::decode_server(bytes)->body); // The link has checked it.
}

frame node_session::insist(const wire::client_body& request, std::string_view user) {
  auto clock = std::chrono::steady_clock::now;
  auto until = clock() + how_.retry_for;
  for (auto stays_until = clock() + other_node_after;;) {
    try {
      if (!greeted_)
        connect();
      if (user_ != user)
        become(user);
      return exchange(request);
    } catch (const link_lost& why) {
      if (!leave_node() || clock() >= until)
        throw command_failed{no_answer, node_.host + ":" + std::to_string(node_.port) + ": "
                                          + text::printable(why.what())};
      std::this_thread::sleep_for(least_pause);
    } catch (const refused& why) {
      if (!why.pause || clock() >= until)
        throw;
      std::this_thread::sleep_for(*why.pause);
      if (clock() >= stays_until) {
        leave_node();
        stays_until = clock() + other_node_after;
      }
    }
  }
}

/// A node answers every request within limits::answer_within, if only with `retry`.
frame node_session::exchange(const wire::client_body& request) {
  auto is_hello = std::holds_alternative<wire::hello>(request);
  auto bytes = link_->exchange(request, how_.timeout + (is_hello ? 0 : 1) * limits::answer_within);
  if (auto body = decode(bytes); auto error = std::get_if<wire::error>(&body))
    throw refused{*error};
  return bytes;
}

void node_session::connect() {
  node_ = nodes_.current();
  link_ = std::make_unique<blocking_link>(context_, how_, node_);
  auto welcome = unpack<wire::welcome>(exchange(wire::hello{.agent = "parleyctl", .user{}}));
  if (how_.websocket) // The addresses of nodes are not those of their proxy.
    welcome.nodes.clear();
  nodes_.reached(welcome.nodes);
  has_policy_ = std::ranges::count(welcome.features, wire::feature_policy) != 0;
  has_additions_ = std::ranges::count(welcome.features, wire::feature_additions) != 0;
  if (how_.needs_proof)
    demand_proof();
  greeted_ = true;
}

void node_session::demand_proof() {
  auto hash = hash_token(how_.token);
  auto challenge = make_token();
  try {
    auto got =
      unpack<wire::proof>(exchange(wire::prove{how_.service, token_name(hash), challenge}));
    if (same_secret(got.bytes, proof_of(hash, bound_challenge(challenge, link_->certificate()))))
      return;
  } catch (const refused& why) {
    if (why.pause)
      throw;
  }
  throw command_failed{failed, "the node does not prove that it knows the service token beside the "
                               "admin key; name its token with --service-token"};
}

void node_session::become(std::string_view user) {
  if (std::exchange(user_, std::nullopt) != "") {
    try {
      wire::quiet_login login{{.name = how_.service, .password{}, .token = how_.token}};
      login.tenant = is_outside_ ? std::string_view{} : how_.tenant;
      login_time_ = unpack<wire::session>(exchange(login)).time;
    } catch (const refused& why) {
      if (why.pause)
        throw;
      throw command_failed{failed, (how_.is_api_key ? "the node refuses the API key: "
                                                    : "the node refuses the service token: ")
                                     + std::string{why.what()}};
    }
  }
  if (!user.empty())
    exchange(wire::act_for{user});
  user_ = user;
}

void node_session::work_outside(bool x) noexcept {
  if (std::exchange(is_outside_, x) != x)
    user_.reset();
}

/// Returns whether another connection is worth a try.
bool node_session::leave_node() {
  link_.reset();
  greeted_ = false;
  user_.reset();
  return nodes_.give_up(node_);
}

} // namespace parley::ctl::transfer
