#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/logins/known_devices.hpp"
#include "actors/core/inbox/logins/quiet_logins.hpp"
#include "actors/core/inbox/logins/short_tokens.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// The user's account, and how devices come in: by password, token or JSON Web Token.
class logins {
public:
  /// A device is let in.
  using welcome =
    std::function<void(const waiting_request& x, origin&& caller, record::device& known,
                       std::string token, std::vector<wire::cursor> resume)>;

  logins(inbox_state& state, inbox_io& io, known_devices& devices, quiet_logins& quiet,
         known_devices::disconnect disconnect, welcome let_in);

  void decide(const waiting_request& x, const wire::register_account& body);
  void decide(const waiting_request& x, const wire::login& body);
  void decide(const waiting_request& x, const wire::logout& body);
  void decide(const waiting_request& x, const wire::change_password& body);
  void decide(const waiting_request& x, const wire::import_account& body);
  void decide(const waiting_request& x, const wire::prove& body);

  /// When wrong passwords do not count any more.
  std::chrono::microseconds guesses_forgotten_at() const noexcept {
    return guesses_.forgotten_at();
  }

private:
  void login_with_token(const waiting_request& x, const wire::login& body);
  void refuse_ended_token(const waiting_request& x, std::string_view why);
  void login_with_short_token(const waiting_request& x, const short_token_claim& claim);
  void login_with_jwt(const waiting_request& x, const wire::login& body);
  void come_back(const waiting_request& x, record::device& known, std::string_view token_hash);
  void let_in(const waiting_request& x, record::device& known, std::string_view token_hash,
              std::string token);

  /// `given` is the device that a short token names. It gets no token of its own. The token of any
  /// other device works until `ends`, unless that is 0.
  void login_with_new_device(const waiting_request& x, const wire::login& body,
                             device_id given = {}, time_us ends = 0);

  /// `then` if it is the user's; each that is not counts against limits::account_guesses.
  void check_password(const waiting_request& x, std::string_view password,
                      std::function<void()> then);
  void compare(std::string password, std::function<void(ec)> then);
  std::string expected_hash() const;
  void replace_password(const waiting_request& x, const std::string& hash);

  inbox_state& state_;
  inbox_io& io_;
  known_devices& devices_;
  quiet_logins& quiet_;
  known_devices::disconnect disconnect_;
  welcome welcome_;
  rate_limit guesses_; ///< Wrong passwords.
  bool registering_ = false;
  std::vector<waiting_request> waiting_; ///< Logins behind a registration.
};

} // namespace parley::core
