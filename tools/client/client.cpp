#include "tools/client/client.hpp"

#include "schema/identity.hpp"
#include "schema/limits/safety.hpp"
#include "tools/client/engine.hpp"
#include "tools/client/sealed/app_secret.hpp"

namespace parley::client {

std::string draw_link_code() {
  return make_token().substr(0, limits::link_code_bytes);
}

std::string draw_recovery_key() {
  return std::string{
    sealing::recovery_key_text(sealing::random_bytes(sealing::recovery_key_bytes))};
}

status recovery_key_from_secret(std::string_view user, std::string_view secret, std::string& key) {
  return sealing::derive_recovery_key(user, secret, key);
}

client::client(asio::io_context& context, options how, events& app)
    : context_(context), engine_(std::make_unique<engine>(context, std::move(how), app)) {
  // nop
}

client::~client() = default;

void client::start() {
  engine_->start();
}

void client::start(std::string_view password) {
  engine_->use_password(password);
  engine_->start();
}

void client::stop() {
  engine_->stop();
}

void client::interrupt() {
  engine_->interrupt();
}

sending client::send(conversation_id to, wire::content what) {
  return engine_->send(to, std::move(what));
}

sending client::send_to(std::string_view user, wire::content what) {
  return engine_->send_to(user, std::move(what));
}

growing_message client::grow(conversation_id to, seq_t reply_to) {
  return engine_->grow(to, {}, reply_to);
}

growing_message client::grow_to(std::string_view user, seq_t reply_to) {
  return engine_->grow({}, user, reply_to);
}

growing_message client::grow_in_thread(conversation_id to, seq_t root) {
  return engine_->grow(to, {}, 0, root);
}

sending client::revise(conversation_id in, wire::revision what) {
  return engine_->revise(in, std::move(what));
}

void client::ask(const wire::client_body& what, answer_handler done) {
  engine_->request(what, std::move(done));
}

void client::set_away(bool away) {
  engine_->set_away(away);
}

void client::watch(const std::vector<std::string>& names, handler<wire::presences> done) {
  engine_->watch(names, [done = std::move(done)](const wire::server_body& body) {
    if (auto found = std::get_if<wire::presences>(&body))
      done({}, *found);
    else if (auto error = std::get_if<wire::error>(&body))
      done(*error, {});
  });
}

void client::unwatch(const std::vector<std::string>& names) {
  engine_->unwatch(names);
}

void client::make_link(conversation_id room, uint32_t seconds, uint32_t uses,
                       handler<wire::links> done) {
  auto code = draw_link_code();
  request<wire::links>(wire::change_links{room, wire::link_change::make, code, seconds, uses},
                       std::move(done));
}

void client::schedule(wire::schedule what, handler<wire::scheduled> done) {
  if (what.counter == 0)
    what.counter = random_number() | 1;
  request<wire::scheduled>(what, std::move(done));
}

void client::keys(handler<own_keys> done) {
  engine_->with_keys([done = std::move(done)](sealing::keyring& keys) { keys.own_keys(done); });
}

void client::set_up_keys(std::string_view recovery_key, handler<own_keys> done) {
  engine_->set_up_keys(sealing::bytes{recovery_key}, false, std::move(done));
}

void client::replace_keys(std::string_view recovery_key, handler<own_keys> done) {
  engine_->set_up_keys(sealing::bytes{recovery_key}, true, std::move(done));
}

void client::seal(conversation_id room, handler<group_view> done) {
  engine_->change_group(&sealing::keyring::prepare, room, std::move(done));
}

void client::seal_with(std::string_view user, handler<group_view> done) {
  if (auto chat = engine_->chat_with(user))
    seal(*chat, std::move(done));
  else
    done(wire::make_error(ec::bad_name), {});
}

void client::repair(conversation_id in, handler<group_view> done) {
  engine_->change_group(&sealing::keyring::repair, in, std::move(done));
}

void client::readers_of(conversation_id id, handler<group_view> done) {
  engine_->with_keys([to = engine_->destination_of(id), done = std::move(done)](
                       sealing::keyring& keys) { keys.readers_of(to, done); });
}

void client::identity_of(std::string_view user, handler<identity> done) {
  engine_->with_keys([name = std::string{user}, done = std::move(done)](sealing::keyring& keys) {
    keys.identity_of(name, done);
  });
}

void client::trust(std::string_view user, std::string_view fingerprint, bool verified,
                   handler<wire::done> done) {
  engine_->trust(std::string{user}, std::string{fingerprint}, verified, std::move(done));
}

bool client::is_sealed(conversation_id id) const {
  return engine_->keys().is_sealed(id);
}

protection client::protection_of(const wire::message& x) const {
  return engine_->protection_of(x);
}

size_t client::awaiting_trust() const noexcept {
  return engine_->awaiting_trust();
}

bool client::renews_keys() const noexcept {
  return engine_->renews_keys();
}

bool client::online() const noexcept {
  return engine_->online();
}

bool client::has_feature(std::string_view name) const {
  return engine_->has_feature(name);
}

device_id client::device() const noexcept {
  return engine_->device();
}

size_t client::unacknowledged() const noexcept {
  return engine_->unacknowledged();
}

size_t client::unanswered() const noexcept {
  return engine_->unanswered() + *transfers_;
}

seq_t client::held(conversation_id id) const {
  return engine_->held(id);
}

} // namespace parley::client
