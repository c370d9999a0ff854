#pragma once

#include "tools/client/client.hpp"
#include "tools/client/token_store.hpp"
#include "tools/parley/options.hpp"
#include "tools/parley/secrets.hpp"

#include <functional>
#include <memory>
#include <string>

namespace parley::chat {

/// The client of this program: with the token that is kept for the node's deployment, else
/// with the password. Keeps a new token, and falls back to the password when the node has
/// none that it knows.
class login {
public:
  login(asio::io_context& context, const options& how, client::events& app)
      : context_(context), how_(how), app_(app) {
    // nop
  }

  /// Starts; with `create`, makes the account first. May ask for the password
  /// and block. Nothing to log in with is an error.
  status start(bool create, bool reconnect);

  /// To be called by the application's `on_session`: says so if a token could not be kept.
  void logged_in();

  /// To be called by the application's `on_refused`, outside of the client's call. Makes
  /// another try with the password, or with another reading of it; or says what is wrong.
  status retry(const status& why);

  /// Of a client that was refused for good: what is written from now on is not kept for it.
  /// Not to be called by the client.
  void drop() noexcept {
    client_.reset();
  }

  bool started() const noexcept {
    return client_ != nullptr;
  }

  /// Returns the protection of a listed row's last message, during the handler that brought it.
  client::protection protection_of_last(const wire::conversation& x) const;

  client::client& operator*() const noexcept {
    return *client_;
  }

  client::client* operator->() const noexcept {
    return client_.get();
  }

private:
  enum class way { token, password, password_as_it_stands, other };

  status credentials(bool create, client::options& with);
  status ask_credentials(client::options& with);
  void begin(client::options with);

  asio::io_context& context_;
  const options& how_;
  client::events& app_;
  std::unique_ptr<client::client> client_;
  std::shared_ptr<client::token_store> tokens_;
  std::filesystem::path complained_; ///< Of this file.
  secret password_;
  way way_ = way::other;
  bool reconnect_ = true;
};

} // namespace parley::chat
