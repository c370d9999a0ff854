#include "tools/client/engine.hpp"

#include "schema/backoff.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"
#include "tools/client/app_requests.hpp"

#include <algorithm>
#include <utility>

// From connecting to being online, and back.

namespace parley::client {

namespace {

using namespace std::chrono_literals;

/// A broken connection is tried again after this; doubles up to the maximum.
constexpr auto first_pause = 100ms;
constexpr auto longest_pause = 5s;

/// Half, because thousands lose their node in the same moment.
constexpr double pause_jitter = 0.5;

/// Logins of this client that may still be on their way when it has given up
/// waiting for them; more than these are not remembered.
constexpr unsigned most_ghosts = 4;

/// A place that the server sent us to may be one that only servers can reach.
constexpr auto home_within = 2s;

/// What fits into the frame that a server accepts before login.
constexpr size_t resume_limit = 192;

} // namespace

void engine::start() {
  if (phase_ != phase::stopped)
    return;
  tries_ = 0;
  connect();
}

void engine::use_password(std::string_view password) {
  by_password_ = true;
  token_.clear();
  options_.jwt.clear();
  options_.password = password;
}

void engine::stop() {
  if (!gathered_acks_.empty()) {
    write_acks();
    link_->flush();
  }
  drop_connection();
  phase_ = phase::stopped;
  pause_growing();
}

void engine::interrupt() {
  if (link_)
    lose("interrupted");
}

void engine::connect() {
  phase_ = phase::connecting;
  phase_since_ = received_at_ = std::chrono::steady_clock::now();
  wake_at(phase_since_ + patience());
  link_ = std::make_shared<connection>(context_, static_cast<connection::owner&>(*this),
                                       options_.tls, speech());
  here_ = {home_ ? *home_ : next_node(), {}, {}};
  link_->open(here_.at);
}

connection::speech engine::speech() const noexcept {
  if (options_.json)
    return connection::speech::json;
  return options_.websocket ? connection::speech::websocket : connection::speech::frames;
}

/// For a connection to be logged in.
std::chrono::milliseconds engine::patience() const {
  return home_ && phase_ == phase::connecting ? home_within : limits::login_within;
}

const address& engine::next_node() const {
  auto i = next_node_ % (others_.size() + options_.nodes.size());
  return i < others_.size() ? others_[i] : options_.nodes[i - others_.size()];
}

/// Over WebSocket nodes have URLs.
std::optional<address> engine::read_node(std::string_view text) const {
  constexpr uint16_t http = 80;
  constexpr uint16_t https = 443;
  auto begins = text.find("://");
  if (begins == std::string_view::npos)
    return parse_address(text);
  return parse_address(text.substr(begins + 3), text.starts_with("https") ? https : http);
}

/// A server that names nobody knows of nobody: what it said before may still hold.
void engine::learn(const std::vector<std::string_view>& others) {
  std::vector<address> known;
  for (auto text : others)
    if (auto x = read_node(text))
      known.push_back(*std::move(x));
  if (known.empty())
    return;
  nodes_named(known);
  others_ = std::move(known);
  next_node_ = others_.size() + options_.nodes.size() - 1; // The first, after the next failure.
}

void engine::on_connected() {
  phase_ = phase::greeting;
  ask_now(wire::hello{wire::protocol_version, options_.agent, options_.name},
          [this](const wire::server_body& body) {
            if (auto error = std::get_if<wire::error>(&body))
              return refuse(*error);
            auto welcome = std::get_if<wire::welcome>(&body);
            if (welcome == nullptr)
              return lose("no welcome");
            if (welcome->max_frame_bytes != 0)
              frame_bytes_ = welcome->max_frame_bytes;
            if (welcome->max_text_bytes != 0)
              text_bytes_ = welcome->max_text_bytes;
            credit_sends_ = welcome->credit_sends;
            credit_bytes_ = welcome->credit_bytes;
            features_.assign(welcome->features.begin(), welcome->features.end());
            here_.deployment = welcome->deployment;
            if (meet_deployment(welcome->deployment, welcome->incarnation))
              report_reset();
            if (phase_ != phase::greeting) // The application has stopped the client.
              return;
            learn(welcome->nodes);
            if (follow(welcome->home))
              return;
            ping_after_ = std::chrono::seconds{std::max(welcome->ping_seconds, 1u)};
            greet();
          });
}

/// Once for each connection: two nodes may disagree on who leads.
bool engine::follow(std::string_view home) {
  auto to = read_node(home);
  if (!to || home_ || !follows_ || home_failed_ || !options_.log_in)
    return false;
  nodes_named({*to});
  drop_connection();
  home_ = std::move(to);
  connect();
  return true;
}

void engine::greet() {
  if (!options_.create || !token_.empty() || device_)
    return options_.log_in && options_.tokens ? choose_token() : log_in();
  auto repeated = std::exchange(registered_, true);
  ask_now(wire::register_account{options_.name, options_.password},
          [this, repeated](const wire::server_body& body) {
            if (auto error = std::get_if<wire::error>(&body))
              if (error->code != ec::name_taken || !repeated) {
                registered_ = repeated;
                return refuse(*error);
              }
            options_.create = false;
            by_password_ = true; // A token would be of somebody who had the name before.
            log_in();
          });
}

void engine::log_in() {
  if (!options_.log_in) {
    phase_ = phase::online;
    tries_ = 0;
    app_.on_session({});
    return turn_soon();
  }
  wire::login body{options_.name, {}, token_, resume_cursors()};
  if (token_.empty() && !options_.jwt.empty())
    body.jwt = options_.jwt;
  else if (token_.empty())
    body.password = options_.password;
  body.kind = options_.kind;
  body.label = options_.label;
  body.takes_ticket_key = true;
  if (options_.as_app && has_feature(wire::feature_exact_list))
    as_app::add_login_options(body, has_feature(wire::feature_compact));
  ask_now(body, [this](const wire::server_body& answer) {
    if (auto session = std::get_if<wire::session>(&answer))
      return logged_in(*session);
    if (auto error = std::get_if<wire::error>(&answer))
      return login_refused(*error);
    lose("no session");
  });
}

/// A login does not tell a missing account from a wrong password. If the name is taken, the second
/// login does: another process may have registered it meanwhile.
void engine::login_refused(const wire::error& why) {
  doubts_token_ = doubts_token_ || why.still_logged_in;
  if (why.code == ec::wrong_credentials && replace_lost_token())
    return;
  auto by_password = token_.empty() && options_.jwt.empty();
  if (!options_.create_if_missing || !by_password || why.code != ec::wrong_credentials)
    return refuse(why);
  options_.create_if_missing = false;
  options_.create = registered_ = true;
  greet();
}

void engine::logged_in(const wire::session& x) {
  if (meet_account(x.account_created))
    report_reset();
  if (phase_ != phase::greeting) // The application has stopped the client.
    return;
  phase_ = phase::online;
  tries_ = 0;
  home_failed_ = false;
  doubts_token_ = false;
  user_ = x.user;
  node_clock_ =
    std::chrono::microseconds{x.time}
    - std::chrono::duration_cast<std::chrono::microseconds>(received_at_.time_since_epoch());
  take_over(std::exchange(device_, x.device));
  catch_up(x.time);
  if (!x.token.empty())
    token_ = x.token;
  token_accepted();
  open_keys();
  for (auto& [id, c] : conversations_)
    make_ready(*c);
  wake_at(received_at_ + ping_after_);
  resume_growing();
  app_.on_session(x);
  presence_forgotten();
  for (auto& use : std::exchange(await_login_, {}))
    use(keys_);
  keep_keys_up();
  turn_soon();
}

void engine::ask_now(const wire::client_body& what, answer_handler done) {
  auto number = ++last_request_;
  pending how;
  how.done = std::move(done);
  how.internal = true;
  write(number, wire::encode(wire::client_frame{number, what}), std::move(how));
  link_->flush();
}

void engine::refuse(const wire::error& why) {
  if (why.retryable)
    return lose(why.text, std::chrono::milliseconds{why.retry_after_ms});
  token_refused(why.code);
  stop();
  app_.on_refused(why);
}

/// Whoever comes back after these is closed again, or drives another device out.
static bool is_for_good(ec code) {
  return code == ec::replaced || code == ec::displaced || code == ec::revoked
         || code == ec::wrong_credentials || code == ec::locked;
}

void engine::server_closes(const wire::closing& x) {
  auto& why = x.why;
  app_.on_closing(why);
  auto by_ghost = why.code == ec::replaced && ghosts_ > 0;
  if (by_ghost)
    --ghosts_; // A login that was given up arrived late, between nodes: come back.
  else if (is_for_good(why.code))
    return refuse(why);
  farewell_ = why.text;
  learn(x.elsewhere);
  auto is_home_full = home_ && why.code == ec::too_many_connections;
  if (x.elsewhere.empty() && !is_home_full)
    come_back_after_ = std::chrono::milliseconds{why.retry_after_ms};
}

void engine::on_disconnected(const std::string& why) {
  lose(farewell_.empty() ? why : farewell_, come_back_after_);
}

void engine::lose(std::string_view why, std::chrono::milliseconds at_least) {
  std::string words{why}; // May point into the connection's frame.
  if (farewell_.empty() && ghosts_ < most_ghosts)
    ++ghosts_;
  if (home_ && phase_ == phase::greeting && at_least.count() == 0)
    home_failed_ = true; // It may be full.
  auto home = std::exchange(home_, {});
  if (home && phase_ == phase::connecting)
    follows_ = false;
  else
    ++next_node_;
  if (home_failed_ && home == next_node()) // A welcome lists it first.
    ++next_node_;
  drop_connection();
  if (phase_ != phase::pausing)
    return; // Whoever heard of it has stopped the client, or started it again.
  if (!options_.reconnect) {
    phase_ = phase::stopped;
    pause_growing();
    return app_.on_refused(wire::make_error(ec::retry, words));
  }
  phase_ = phase::pausing;
  auto pause = std::chrono::duration_cast<std::chrono::milliseconds>(
    backoff(first_pause, tries_++, longest_pause, pause_jitter, random_()));
  pause += at_least;
  phase_since_ = std::chrono::steady_clock::now() + pause;
  wake_at(phase_since_);
  app_.on_offline(words, pause);
}

void engine::drop_connection() {
  if (!link_)
    return;
  link_->close();
  link_.reset();
  farewell_.clear();
  come_back_after_ = {};
  for (auto& [id, c] : conversations_) {
    c->out.disconnected();
    c->in.disconnected();
    c->ready = c->ack_due = c->reading = c->probed = false;
  }
  ready_.clear();
  ack_due_.clear();
  gathered_acks_.clear();
  pending_bytes_ = 0;
  phase_ = phase::pausing;
  for (auto& [number, x] : std::exchange(pending_, {}))
    if (x.done && !x.internal)
      x.done(wire::make_error(ec::retry));
}

std::vector<wire::cursor> engine::resume_cursors() const {
  std::vector<const conversation*> known;
  for (auto& [id, c] : conversations_)
    if (c->in.held() > 0 && c->unopened.empty()) // A cursor acknowledges.
      known.push_back(c.get());
  auto count = std::min(known.size(), resume_limit);
  std::partial_sort(known.begin(), known.begin() + static_cast<ptrdiff_t>(count), known.end(),
                    [](auto a, auto b) { return a->touched > b->touched; });
  std::vector<wire::cursor> result;
  result.reserve(count);
  for (size_t i = 0; i < count; ++i)
    result.push_back({known[i]->id, known[i]->in.held()});
  return result;
}

} // namespace parley::client
