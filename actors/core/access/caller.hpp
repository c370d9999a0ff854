#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/mail/origin.hpp"

#include <chrono>
#include <string>
#include <string_view>

// Every caller is built here, from a verified credential and the current state of its account: at
// a login, at each recheck of an open connection, and when a link is used or a timer fires. So a
// later check cannot be weaker than the first one.

namespace parley::core {

/// A secret that the account's inbox has verified.
struct credential {
  enum class type : uint8_t {
    none,
    token, ///< A device token or a short token. A password and a JWT create a device token.
    api_key,
    file_ticket,
    delegation, ///< The key or token of a service that acts for the account.
    stored,     ///< An invitation link or a scheduled message. It outlives keys and passwords.
    viewer_token,
  };

  type what = type::none;
  device_id device{};
  uint64_t fingerprint = 0;          ///< Changes when the secret is revoked or replaced.
  std::chrono::microseconds lasts{}; ///< Until it expires; 0: it does not.
  std::string key{};                 ///< The name of the API key.
  parley::scopes scopes = scope::none;
  wire::cursor file{}; ///< What a ticket allows to read.
  std::string actor{}; ///< The name of the service that acts.
  bool actor_is_bound = false;
  std::vector<conversation_id> viewed_rooms{};
  parley::grant grant{};
};

/// The part of an account that decides its rights. The defaults admit nobody.
struct account_status {
  user_id user{};
  std::string_view name{};
  record::role role = record::role::person;
  std::string_view tenant{};
  bool open = false; ///< It exists, and is not closed.
  bool locked = false;
  bool deactivated = false;
  bool confined = false;
  right_set denied = all_rights;
  complaint tenant_closed = ec::none; ///< Set if the tenant is suspended or being deleted.
  bool moderator = false;
};

/// A caller, or why there is none. After a refusal the caller is anonymous.
struct admission {
  complaint refusal;
  origin caller{};
};

/// `tenant` is the one that the request names, or empty. The result has no session yet.
admission make_caller(const credential& proof, const account_status& account,
                      std::string_view tenant);

/// Returns the refusal of make_caller() that holds for every credential, also before the account
/// exists. A login checks it before it creates an account or a device.
complaint why_locked_out(const account_status& account, std::string_view tenant);

/// Returns the credential with which this caller acts for a user. Its type is `none` if the caller
/// may not do that.
credential delegation_of(const origin& backend);

} // namespace parley::core
