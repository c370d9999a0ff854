#include "actors/core/session/jwt.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/logins.hpp"
#include "schema/text/base64.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cctype>
#include <optional>

namespace parley {

namespace {

using json = nlohmann::json;

/// Each check returns nothing if the token passes it.
using fault = std::optional<jwt_verdict>;

jwt_verdict refusal(const std::string& reason, const std::string& details = {}) {
  return {ec::wrong_credentials, {}, reason, details.empty() ? reason : reason + ": " + details};
}

/// The three parts of a token (RFC 7515, 7.1).
struct token_parts {
  json header;
  json claims;
  std::string_view signed_text;
  std::string signature;
};

json json_in(std::string_view text) {
  return json::parse(from_base64_url(text).value_or(""), nullptr, false);
}

std::optional<token_parts> parts_of(std::string_view token) {
  if (std::ranges::count(token, '.') != 2)
    return std::nullopt;
  auto first = token.find('.');
  auto last = token.rfind('.');
  auto signature = from_base64_url(token.substr(last + 1));
  token_parts result{json_in(token.substr(0, first)),
                     json_in(token.substr(first + 1, last - first - 1)), token.substr(0, last),
                     signature.value_or("")};
  if (!signature || !result.header.is_object() || !result.claims.is_object())
    return std::nullopt;
  return result;
}

/// Returns an empty text if the member is missing or is no text.
std::string text_of_member(const json& x, const std::string& name) {
  auto at = x.find(name);
  return at != x.end() && at->is_string() ? at->get<std::string>() : "";
}

/// Returns the start of a member, for the log.
std::string quoted_member(const json& x, const std::string& name) {
  return x.contains(name) ? x[name].dump(-1, ' ', true).substr(0, limits::quoted_value_bytes)
                          : "missing";
}

fault fault_of_signature(const token_parts& x, const jwt_keys& keys) {
  auto id = text_of_member(x.header, "kid");
  auto algorithm = text_of_member(x.header, "alg");
  std::vector<const jwt_key*> named;
  for (auto& key : keys)
    if (id.empty() || key.id.empty() || key.id == id)
      named.push_back(&key);
  if (named.empty()) {
    auto result = refusal("the issuer has no key with the token's id (kid)",
                          "it is " + quoted_member(x.header, "kid"));
    result.missing_key = id;
    return result;
  }
  if (std::ranges::none_of(named, [&algorithm](auto key) { return key->takes(algorithm); }))
    return refusal("the token's algorithm (alg) does not match the key",
                   "it is " + quoted_member(x.header, "alg") + ", and the key is for "
                     + named.front()->algorithms.front());
  for (auto key : named)
    if (key->has_signed(x.signed_text, x.signature, algorithm))
      return std::nullopt;
  return refusal("the token's signature is wrong");
}

fault fault_of_header(const json& header) {
  if (header.contains("crit")) // RFC 7515, 4.1.11.
    return refusal("the token needs an extension (crit), and this node knows none");
  auto type = text_of_member(header, "typ");
  std::ranges::transform(type, type.begin(), [](unsigned char c) { return std::tolower(c); });
  if (type.starts_with("application/"))
    type.erase(0, type.find('/') + 1);
  if (header.contains("typ") && type != "jwt" && type != "at+jwt")
    return refusal("the token's type (typ) is neither JWT nor at+jwt",
                   "it is " + quoted_member(header, "typ"));
  return std::nullopt;
}

fault fault_of_times(const json& claims, time_us now) {
  auto leeway = static_cast<double>(limits::jwt_leeway.count());
  auto today = static_cast<double>(now) / 1e6;
  auto end = claims.value("exp", json{});
  auto begin = claims.value("nbf", json(today));
  auto clock = ", and this node's clock says " + std::to_string(now / 1'000'000);
  if (!end.is_number())
    return refusal("the token's expiry (exp) must be a number",
                   "it is " + quoted_member(claims, "exp"));
  if (!begin.is_number())
    return refusal("the token's start (nbf) must be a number",
                   "it is " + quoted_member(claims, "nbf"));
  if (today > end.get<double>() + leeway)
    return refusal("the token has expired",
                   "its end (exp) is " + quoted_member(claims, "exp") + clock);
  if (today < begin.get<double>() - leeway)
    return refusal("the token is not valid yet",
                   "its start (nbf) is " + quoted_member(claims, "nbf") + clock);
  return std::nullopt;
}

fault fault_of_issuer(const json& claims, const std::string& issuer) {
  if (issuer.empty() || text_of_member(claims, "iss") == issuer)
    return std::nullopt;
  return refusal("the token is from another issuer (iss)",
                 "it is " + quoted_member(claims, "iss") + ", and --jwt-issuer requires " + issuer);
}

/// Anybody can enter an address at a provider, but only its owner can verify it.
fault fault_of_app_id(const json& claims, const std::string& claim, std::string_view bearer) {
  if (!is_app_id(text_of_member(claims, claim)))
    return refusal("the token's subject (" + claim + ") must be a text of 1 to "
                     + std::to_string(limits::app_id_bytes) + " bytes",
                   "it is " + quoted_member(claims, claim));
  if (claim == "email" && claims.value("email_verified", json{}) != true)
    return refusal("the token's e-mail address is not verified (email_verified)");
  if (!is_derived_name(bearer))
    return refusal(
      "the login's name is not that of the token's user: leave it out, or use the derived name (u-...)",
      "or the node that took the login lacks --jwt-ids");
  return std::nullopt;
}

fault fault_of_name(const json& claims, const std::string& claim, std::string_view bearer) {
  auto name = normalize_name(text_of_member(claims, claim));
  auto subject = "the token's subject (" + claim + ")";
  if (!name)
    return refusal(subject + " must be 1 to 64 of a-z 0-9 . _ -",
                   "it is " + quoted_member(claims, claim) + "; see --jwt-ids and --jwt-claim");
  if (*name != bearer)
    return refusal(subject + " is another user",
                   "it is " + *name + ", and the login is for " + std::string{bearer});
  return std::nullopt;
}

/// Returns the app that the token was issued to: `azp` of OpenID Connect, or `client_id` of RFC
/// 9068. Returns null if the token has neither.
json party_in(const json& claims) {
  return claims.value("azp", claims.value("client_id", json{}));
}

/// Returns the value of --jwt-party that stands for this party.
std::string option_for(const json& party) {
  if (party.is_null())
    return "none";
  return party.is_string() && party != "none" ? party.get<std::string>() : party.dump();
}

fault fault_of_party(const json& claims, const std::vector<std::string>& parties) {
  auto party = party_in(claims);
  if (parties.empty() || std::ranges::count(parties, option_for(party)) != 0)
    return std::nullopt;
  return refusal(party.is_null() ? "the token names no app (azp or client_id)"
                                 : "the token was issued to another app (azp or client_id)",
                 "if it comes from your app, add --jwt-party " + option_for(party));
}

/// The party takes the place of a missing audience.
fault fault_without_audience(const json& claims, const jwt_rules& rules) {
  auto party = party_in(claims);
  if (rules.audience.empty() || !rules.parties.empty() || party == rules.audience)
    return std::nullopt;
  return refusal("the token names no audience (aud)",
                 "--jwt-audience wants " + rules.audience
                   + "; if the token comes from your app, start the node with --jwt-party "
                   + option_for(party));
}

/// A token with audiences is for these alone (RFC 7519, 4.1.3). Many apps may share one, as all
/// clients of a realm of Keycloak share `account`, so the advice names the token's party too.
fault fault_of_audience(const json& claims, const jwt_rules& rules) {
  auto at = claims.find("aud");
  if (at == claims.end())
    return fault_without_audience(claims, rules);
  auto all = at->is_array() ? *at : json::array({*at});
  if (!rules.audience.empty()
      && std::find(all.begin(), all.end(), json(rules.audience)) != all.end())
    return std::nullopt;
  auto is_one = all.size() == 1 && all[0].is_string();
  auto party = party_in(claims);
  auto needs_party = !party.is_null() && !(is_one && all[0] == party);
  return refusal("the token is for another audience (aud)",
                 "if this node is meant, start it with "
                   + (needs_party ? "--jwt-party " + option_for(party) + " " : "")
                   + "--jwt-audience "
                   + (is_one ? all[0].get<std::string>() : "and one of " + all.dump()));
}

} // namespace

jwt_verdict check_jwt(std::string_view token, const jwt_rules& rules, const jwt_keys& keys,
                      std::string_view bearer, time_us now) {
  auto x = parts_of(token);
  if (!x)
    return refusal("this is not a JSON Web Token: it must be three Base64 parts separated by dots");
  if (auto forged = fault_of_signature(*x, keys))
    return *forged;
  for (auto& found :
       {fault_of_header(x->header), fault_of_times(x->claims, now),
        fault_of_issuer(x->claims, rules.issuer),
        (rules.ids ? fault_of_app_id : fault_of_name)(x->claims, rules.claim, bearer),
        fault_of_audience(x->claims, rules), fault_of_party(x->claims, rules.parties)})
    if (found)
      return *found;
  constexpr auto latest = 1e12; // Seconds. Their microseconds must not overflow.
  auto seconds = std::min(x->claims.at("exp").get<double>(), latest);
  return {.subject = text_of_member(x->claims, rules.claim),
          .expires = static_cast<time_us>(seconds * 1e6)};
}

std::string unverified_claim(std::string_view token, const std::string& claim) {
  auto x = parts_of(token);
  return x ? text_of_member(x->claims, claim) : "";
}

} // namespace parley
