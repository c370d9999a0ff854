#include "actors/core/session/jwt.hpp"

#include "schema/identity.hpp"
#include "schema/limits.hpp"

#include <jwt.h>

#include <nlohmann/json.hpp>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>

namespace parley {

namespace {

using json = nlohmann::json;

struct freed {
  void operator()(jwt_t* x) const {
    jwt_free(x);
  }

  void operator()(BIO* x) const {
    BIO_free(x);
  }

  void operator()(EVP_PKEY* x) const {
    EVP_PKEY_free(x);
  }

  void operator()(char* x) const {
    std::free(x);
  }
};

jwt_alg_t algorithm_of(const jwt_rules& rules) {
  return jwt_str_alg(rules.algorithm.c_str());
}

const unsigned char* key_of(const jwt_rules& rules) {
  return reinterpret_cast<const unsigned char*>(rules.key.data());
}

/// Whether its issuer wants it refused by whoever does not know an extension (RFC 7515,
/// 4.1.11). This program knows none.
bool needs_extension(jwt_t* x) {
  std::unique_ptr<char, freed> text{jwt_get_headers_json(x, "crit")};
  return text != nullptr;
}

/// Returns the token if the key of the rules has signed it, and null otherwise.
std::unique_ptr<jwt_t, freed> decode_signed(const std::string& token, const jwt_rules& rules) {
  jwt_t* decoded = nullptr;
  if (jwt_decode(&decoded, token.c_str(), key_of(rules), static_cast<int>(rules.key.size())) != 0)
    return nullptr;
  return std::unique_ptr<jwt_t, freed>{decoded};
}

json claims_of(jwt_t* x) {
  std::unique_ptr<char, freed> text{jwt_get_grants_json(x, nullptr)};
  auto claims = text ? json::parse(text.get(), nullptr, false) : json{};
  return claims.is_object() ? claims : json::object();
}

/// Returns the start of a claim, for the log.
std::string quoted_claim(const json& claims, const char* name) {
  if (!claims.contains(name))
    return "missing";
  return claims[name].dump(-1, ' ', true).substr(0, limits::quoted_value_bytes);
}

/// Of a public key in PEM: EVP_PKEY_RSA or another one; EVP_PKEY_NONE if it is none.
int type_of(const std::string& pem) {
  std::unique_ptr<BIO, freed> in{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))};
  std::unique_ptr<EVP_PKEY, freed> key{PEM_read_bio_PUBKEY(in.get(), nullptr, nullptr, nullptr)};
  ERR_clear_error();
  return key ? EVP_PKEY_get_base_id(key.get()) : EVP_PKEY_NONE;
}

bool is(const json& claims, const char* name, std::string_view expected) {
  auto at = claims.find(name);
  return at != claims.end() && at->is_string() && at->get<std::string>() == expected;
}

/// A token that names nobody is for who expects nobody; one that names some is for these alone
/// (RFC 7519, 4.1.3).
bool is_for(const json& claims, const std::string& audience) {
  auto at = claims.find("aud");
  if (at == claims.end() || audience.empty())
    return at == claims.end() && audience.empty();
  return at->is_array() ? std::find(at->begin(), at->end(), json(audience)) != at->end()
                        : *at == json(audience);
}

/// Why a token that is for somebody else is refused, and what to do if it should not be.
std::string advice_for(const json& claims, const std::string& audience) {
  auto at = claims.find("aud");
  if (at == claims.end())
    return "the token says nobody whom it is for (aud), and --jwt-audience wants " + audience;
  auto& one = at->is_array() && at->size() == 1 ? at->front() : *at;
  return "the token is for somebody else (aud); if this node is meant, start it with --jwt-audience "
         + (one.is_string() ? one.get<std::string>() : "and one of " + one.dump());
}

// These three return why a token is refused, or an empty text.

std::string fault_of_header(jwt_t* x, const jwt_rules& rules) {
  // Or a public key would serve as the secret of another algorithm (RFC 8725, 2.1).
  if (jwt_get_alg(x) != algorithm_of(rules))
    return "the token's algorithm (alg) is not " + rules.algorithm
           + ", which --jwt-algorithm names";
  return needs_extension(x) ? "the token needs an extension (crit), and this node knows none" : "";
}

std::string fault_of_times(const json& claims, time_us now) {
  auto leeway = static_cast<double>(limits::jwt_leeway.count());
  auto today = static_cast<double>(now) / 1e6;
  auto end = claims.value("exp", json{});
  auto begin = claims.value("nbf", json(today));
  auto clock = ", and this node's clock says " + std::to_string(now / 1'000'000);
  if (!end.is_number())
    return "the token's end (exp) must be a number, and is " + quoted_claim(claims, "exp");
  if (!begin.is_number())
    return "the token's start (nbf) must be a number, and is " + quoted_claim(claims, "nbf");
  if (today > end.get<double>() + leeway)
    return "the token has expired: its end (exp) is " + quoted_claim(claims, "exp") + clock;
  if (today < begin.get<double>() - leeway)
    return "the token is not valid yet: its start (nbf) is " + quoted_claim(claims, "nbf") + clock;
  return {};
}

std::string fault_of_names(const json& claims, const jwt_rules& rules, std::string_view bearer) {
  if (!rules.issuer.empty() && !is(claims, "iss", rules.issuer))
    return "the token's issuer (iss) is " + quoted_claim(claims, "iss")
           + ", and --jwt-issuer wants " + rules.issuer;
  auto subject = claims.value("sub", json{});
  auto name = subject.is_string() ? normalize_name(subject.get<std::string>()) : std::nullopt;
  if (!name)
    return "the token's subject (sub) must be 1 to 64 of a-z 0-9 . _ -, and is "
           + quoted_claim(claims, "sub");
  if (*name != bearer)
    return "the token's subject (sub) is " + *name + ", and the login is for "
           + std::string{bearer};
  return is_for(claims, rules.audience) ? "" : advice_for(claims, rules.audience);
}

} // namespace

std::string what_is_wrong_with(const jwt_rules& rules) {
  auto algorithm = algorithm_of(rules);
  if (algorithm == JWT_ALG_NONE || algorithm == JWT_ALG_INVAL)
    return "'" + rules.algorithm + "' is no algorithm that signs";
  auto by_secret = rules.algorithm.starts_with("HS");
  auto is_pem = rules.key.starts_with("-----BEGIN ");
  if (by_secret && is_pem)
    return "a public key is no secret for " + rules.algorithm;
  if (by_secret && rules.key.size() < limits::jwt_secret_bytes_min)
    return "a secret has at least " + std::to_string(limits::jwt_secret_bytes_min) + " bytes";
  auto wanted = rules.algorithm.starts_with("RS") ? EVP_PKEY_RSA : EVP_PKEY_EC;
  if (!by_secret && type_of(rules.key) != wanted)
    return rules.algorithm + " needs a public key of its kind in PEM";
  return {};
}

jwt_verdict check_jwt(const std::string& token, const jwt_rules& rules, std::string_view bearer,
                      time_us now) {
  if (rules.algorithm.empty())
    return {};
  auto decoded = decode_signed(token, rules);
  if (!decoded)
    return {};
  auto claims = claims_of(decoded.get());
  for (auto& fault : {fault_of_header(decoded.get(), rules), fault_of_times(claims, now),
                      fault_of_names(claims, rules, bearer)})
    if (!fault.empty())
      return {false, {}, fault};
  return {true, claims["sub"].get<std::string>(), {}};
}

} // namespace parley
