#include "tools/parley/login.hpp"

#include "schema/text/text_file.hpp"
#include "tools/client/secret_file.hpp"
#include "tools/render/render.hpp"

#include <cstdio>
#include <utility>

namespace parley::chat {

status login::start(bool create, bool reconnect) {
  reconnect_ = reconnect;
  client::options with;
  with.create = create;
  auto done = credentials(create, with);
  if (done.ok())
    begin(std::move(with));
  return done;
}

status login::credentials(bool create, client::options& with) {
  way_ = way::other;
  if (!how_.token_file.empty() && !create) {
    with.key_file = how_.token_file.string() + ".keys";
    with.token = client::read_token(how_.token_file).value_or("");
    return with.token.empty()
             ? status{ec::wrong_credentials, how_.token_file.string() + " holds no token"}
             : status{};
  }
  tokens_ = std::make_shared<client::token_store>(
    client::token_store::owner{how_.state_dir, how_.user, how_.device, how_.nodes, how_.reads_as});
  with.tokens = tokens_;
  if (create || tokens_->empty())
    return ask_credentials(with);
  way_ = way::token;
  return {};
}

status login::ask_credentials(client::options& with) {
  way_ = way::other;
  if (!how_.jwt_file.empty()) {
    text_file found;
    auto done = read_first_line(how_.jwt_file, found);
    with.jwt = found.text;
    return done;
  }
  way_ = way::password;
  auto done = find_password(how_, password_);
  with.password = password_.text;
  return done;
}

void login::begin(client::options with) {
  with.nodes = how_.nodes;
  with.tls = how_.tls;
  with.websocket = how_.websocket;
  with.name = how_.user;
  with.agent = "parley";
  with.kind = how_.kind;
  with.label = how_.device;
  with.reconnect = reconnect_;
  client_ = std::make_unique<client::client>(context_, std::move(with), app_);
  client_->start();
}

void login::logged_in() {
  auto file = tokens_ ? tokens_->unwritten() : std::filesystem::path{};
  if (!file.empty() && file != std::exchange(complained_, file))
    std::fprintf(stderr, "parley: cannot write %s\n", file.c_str());
}

client::protection login::protection_of_last(const wire::conversation& x) const {
  auto last = last_of(x);
  return last ? client_->protection_of(*last) : client::protection::none;
}

status login::retry(const status& why) {
  if (why.code != ec::wrong_credentials && why.code != ec::token_expired)
    return why;
  if (way_ == way::token) {
    client::options with;
    with.tokens = tokens_;
    if (auto done = ask_credentials(with); !done.ok())
      return {why.code, "no token for this node, or it is no longer valid; " + done.text};
    if (with.jwt.empty())
      client_->start(with.password);
    else
      begin(std::move(with));
    return {};
  }
  if (way_ != way::password || !password_.has_more())
    return why;
  way_ = way::password_as_it_stands;
  client_->start(password_.bytes);
  return {};
}

} // namespace parley::chat
