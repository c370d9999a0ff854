#pragma once

#include "actors/core/session/jwt_keys.hpp"
#include "schema/error.hpp"
#include "schema/ids.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace parley {

/// What the claims of a JSON Web Token (RFC 7519) must say.
struct jwt_rules {
  std::string issuer{};      ///< Empty: any.
  std::string audience{};    ///< Empty: the token must name none.
  std::string claim = "sub"; ///< Has the name of the user ...
  bool ids = false;          ///< ... or the app's id, from which the session has derived the name.
  /// The apps that the token may be issued to; "none" stands for a token that names no app.
  /// Empty: any.
  std::vector<std::string> parties{};
};

struct jwt_verdict {
  ec code = ec::none;
  std::string subject{};     ///< Of a token that passes: the name, as its issuer spells it.
  std::string reason{};      ///< For the client: the fault, without the node's settings.
  std::string advice{};      ///< For the operator: the fault, with values and options.
  std::string missing_key{}; ///< The token's `kid`, if no key has it.
  time_us expires = 0;       ///< Of a token that passes.
};

/// Checks that one of the keys has signed the token, that it is valid now and for this node, and
/// that it names `bearer`.
jwt_verdict check_jwt(std::string_view token, const jwt_rules& rules, const jwt_keys& keys,
                      std::string_view bearer, time_us now);

/// Returns the text of a claim without checking the token, or an empty text.
std::string unverified_claim(std::string_view token, const std::string& claim);

} // namespace parley
