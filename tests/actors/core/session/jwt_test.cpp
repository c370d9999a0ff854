#include "actors/core/session/jwt.hpp"

#include "schema/limits/logins.hpp"
#include "tests/support/signed_jwt.hpp"

#include <boost/test/unit_test.hpp>

#include <openssl/pem.h>
#include <openssl/rsa.h>

#include <memory>
#include <utility>

BOOST_AUTO_TEST_SUITE(jwt_test)

using namespace parley;
using parley::testing::sign_jwt;

namespace {

constexpr time_us now = 1'700'000'000'000'000;
const std::string secret(limits::jwt_secret_bytes_min, 's');

/// The options of a node.
struct trust {
  std::string algorithm;
  std::string key;
  std::string issuer{};
  std::string audience{};
  std::string claim = "sub";
  std::vector<std::string> parties{};
};

const trust by_secret{"HS256", secret};

std::string what_is_wrong_with(const trust& x) {
  jwt_keys keys;
  return read_key_file(x.key, x.algorithm, keys).text;
}

jwt_verdict verdict_on(const std::string& token, const trust& x) {
  jwt_keys keys;
  BOOST_REQUIRE(read_key_file(x.key, x.algorithm, keys).ok());
  return check_jwt(token, {x.issuer, x.audience, x.claim, false, x.parties}, keys, "ada", now);
}

/// Claims that hold now.
std::string of(const std::string& subject, const std::string& more = {}) {
  return R"({"exp": 1700000100, "sub": ")" + subject + '"' + more + '}';
}

bool lets_in_ada(const std::string& token, const trust& rules) {
  return verdict_on(token, rules).code == ec::none;
}

bool passes(const std::string& claims, const trust& rules = by_secret) {
  return lets_in_ada(sign_jwt(claims, secret), rules);
}

/// Private and public, in PEM.
std::pair<std::string, std::string> make_rsa_keys() {
  std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> made{EVP_RSA_gen(2048), EVP_PKEY_free};
  auto text = [](auto write) {
    std::unique_ptr<BIO, decltype(&BIO_free)> out{BIO_new(BIO_s_mem()), BIO_free};
    BOOST_REQUIRE(write(out.get()) == 1);
    char* at = nullptr;
    auto size = BIO_get_mem_data(out.get(), &at);
    return std::string{at, static_cast<size_t>(size)};
  };
  auto key = made.get();
  return {text([key](BIO* to) {
            return PEM_write_bio_PrivateKey(to, key, nullptr, nullptr, 0, nullptr, nullptr);
          }),
          text([key](BIO* to) { return PEM_write_bio_PUBKEY(to, key); })};
}

} // namespace

BOOST_AUTO_TEST_CASE(who_is_the_subject_of_a_signed_token_passes) {
  BOOST_TEST(passes(of("ada")));
  BOOST_TEST(passes(of("Ada"))); // As names are compared anywhere.
  BOOST_TEST(!passes(of("eve")));
  BOOST_TEST(!passes(R"({"exp": 1700000100})"));
  BOOST_TEST(!passes(R"({"exp": 1700000100, "sub": 7})"));
}

BOOST_AUTO_TEST_CASE(a_token_that_another_signed_or_somebody_changed_does_not_pass) {
  std::string other(limits::jwt_secret_bytes_min, 't');
  BOOST_TEST(!lets_in_ada(sign_jwt(of("ada"), other), by_secret));
  auto token = sign_jwt(of("ada"), secret);
  for (size_t i = 0; i < token.size() - 1; ++i) { // The last one has bits that mean nothing.
    auto changed = token;
    changed[i] = changed[i] == 'A' ? 'B' : 'A';
    if (lets_in_ada(changed, by_secret))
      BOOST_ERROR("passes with another byte at " << i);
  }
  for (auto noise : {"", ".", "..", "a.b.c", "....."})
    BOOST_TEST(!lets_in_ada(noise, by_secret));
}

BOOST_AUTO_TEST_CASE(a_token_must_be_signed_as_the_rules_say) {
  BOOST_TEST(!lets_in_ada(sign_jwt(of("ada"), {}, JWT_ALG_NONE), by_secret));
  BOOST_TEST(!lets_in_ada(sign_jwt(of("ada"), secret, JWT_ALG_HS512), by_secret));
}

BOOST_AUTO_TEST_CASE(a_public_key_checks_and_is_no_secret) {
  auto [mine, shown] = make_rsa_keys();
  trust rules{"RS256", shown, {}, {}};
  BOOST_TEST(what_is_wrong_with(rules) == "");
  BOOST_TEST(lets_in_ada(sign_jwt(of("ada"), mine, JWT_ALG_RS256), rules));
  BOOST_TEST(!lets_in_ada(sign_jwt(of("ada"), shown, JWT_ALG_HS256), rules));
  auto [other, unused] = make_rsa_keys();
  BOOST_TEST(!lets_in_ada(sign_jwt(of("ada"), other, JWT_ALG_RS256), rules));
}

BOOST_AUTO_TEST_CASE(a_token_has_an_end_and_may_have_a_beginning) {
  auto from = [](long when, const char* what) {
    return R"({"sub": "ada", ")" + std::string{what} + R"(": )" + std::to_string(when)
           + (what == std::string{"nbf"} ? R"(, "exp": 1800000000})" : "}");
  };
  BOOST_TEST(!passes(R"({"sub": "ada"})"));
  BOOST_TEST(passes(from(1'700'000'000 - 60, "exp")));
  BOOST_TEST(!passes(from(1'700'000'000 - 61, "exp")));
  BOOST_TEST(passes(from(1'700'000'000 + 60, "nbf")));
  BOOST_TEST(!passes(from(1'700'000'000 + 61, "nbf")));
  BOOST_TEST(!passes(R"({"sub": "ada", "exp": "never"})"));
  BOOST_TEST(!passes(of("ada", R"(, "nbf": "soon")")));
}

BOOST_AUTO_TEST_CASE(issuer_and_audience_must_be_those_of_the_rules) {
  trust rules{"HS256", secret, "https://id.example.org", "parley"};
  auto with = [](const std::string& issuer, const std::string& audience) {
    return of("ada", R"(, "iss": ")" + issuer + R"(", "aud": )" + audience);
  };
  BOOST_TEST(passes(with("https://id.example.org", R"("parley")"), rules));
  BOOST_TEST(passes(with("https://id.example.org", R"(["mail", "parley"])"), rules));
  BOOST_TEST(!passes(with("https://id.example.org", R"("mail")"), rules));
  BOOST_TEST(!passes(with("https://id.example.org", R"(["mail"])"), rules));
  BOOST_TEST(!passes(with("https://example.org", R"("parley")"), rules));
  BOOST_TEST(!passes(of("ada"), rules));
}

BOOST_AUTO_TEST_CASE(a_token_for_somebody_else_is_refused_with_advice) {
  auto token = sign_jwt(of("ada", R"(, "aud": "mail")"), secret);
  auto verdict = verdict_on(token, by_secret);
  BOOST_TEST((verdict.code == ec::wrong_credentials));
  BOOST_TEST(verdict.advice.ends_with("--jwt-audience mail"));
  BOOST_TEST(lets_in_ada(token, {"HS256", secret, {}, "mail"}));
  BOOST_TEST(!passes(of("ada", R"(, "aud": [])")));
  BOOST_TEST(!passes(of("ada", R"(, "aud": null)")));
}

BOOST_AUTO_TEST_CASE(the_party_takes_the_place_of_a_missing_audience) {
  trust rules{"HS256", secret, {}, "chat"};
  BOOST_TEST(passes(of("ada", R"(, "azp": "chat")"), rules));
  BOOST_TEST(passes(of("ada", R"(, "client_id": "chat")"), rules));
  for (auto other :
       {"", R"(, "azp": "mail")", R"(, "client_id": "mail")", R"(, "azp": ["chat"])",
        R"(, "azp": "mail", "client_id": "chat")", R"(, "aud": "mail", "azp": "chat")"})
    BOOST_TEST(!passes(of("ada", other), rules), other);
}

BOOST_AUTO_TEST_CASE(only_the_tokens_of_the_named_parties_pass) {
  trust rules{.algorithm = "HS256", .key = secret, .parties = {"web", "phone"}};
  BOOST_TEST(passes(of("ada", R"(, "azp": "web")"), rules));
  BOOST_TEST(passes(of("ada", R"(, "client_id": "phone")"), rules));
  BOOST_TEST(!passes(of("ada"), rules));
  rules.parties.emplace_back("none");
  BOOST_TEST(passes(of("ada"), rules));
  for (auto other : {R"(, "azp": "mail")", R"(, "azp": "none")", R"(, "azp": "")", R"(, "azp": 7)",
                     R"(, "aud": "mail")", R"(, "aud": "mail", "azp": "web")"})
    BOOST_TEST(!passes(of("ada", other), rules), other);
}

BOOST_AUTO_TEST_CASE(the_advice_for_keycloak_admits_one_client_of_the_realm) {
  auto from = [](const std::string& client) {
    return of("ada", R"(, "aud": "account", "azp": ")" + client + '"');
  };
  BOOST_TEST(verdict_on(sign_jwt(from("chat"), secret), by_secret)
               .advice.ends_with("--jwt-party chat --jwt-audience account"));
  trust advised{.algorithm = "HS256", .key = secret, .audience = "account", .parties = {"chat"}};
  BOOST_TEST(passes(from("chat"), advised));
  BOOST_TEST(
    passes(of("ada", R"(, "azp": "chat")"), advised)); // The user has no role in `account`.
  BOOST_TEST(!passes(from("mail"), advised));
}

BOOST_AUTO_TEST_CASE(a_refusal_names_its_fault_and_of_a_forged_token_only_that) {
  trust rules{"HS256", secret, "me", {}};
  auto advice = [&rules](const std::string& token) { return verdict_on(token, rules).advice; };
  auto mine = R"(, "iss": "me")";
  for (auto& [claims, reason] : std::initializer_list<std::pair<std::string, std::string>>{
         {of("ada", R"(, "iss": "me/")"), R"((iss): it is "me/")"},
         {of("auth0|7", mine), R"("auth0|7")"},
         {of("eve", mine), "the login is for ada"},
         {of("ada", R"(, "nbf": 1800000000)"), "not valid yet"},
         {R"({"sub": "ada", "exp": 1})", "expired"},
         {R"({"sub": "ada"})", "(exp)"}}) {
    BOOST_TEST(advice(sign_jwt(claims, secret)).find(reason) != std::string::npos, claims);
    BOOST_TEST(advice(sign_jwt(claims, std::string(secret.size(), 't')))
               == "the token's signature is wrong");
  }
  BOOST_TEST(advice(sign_jwt(of("ada", mine), secret, JWT_ALG_HS512)).find("(alg)")
             != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_token_with_an_extension_that_must_be_known_is_refused) {
  auto with = [](const char* header) { return sign_jwt(of("ada"), secret, JWT_ALG_HS256, header); };
  BOOST_TEST(lets_in_ada(with(R"({"only-on": "a device"})"), by_secret));
  BOOST_TEST(!lets_in_ada(with(R"({"crit": ["only-on"], "only-on": "a device"})"), by_secret));
  BOOST_TEST(!lets_in_ada(with(R"({"crit": []})"), by_secret));
}

BOOST_AUTO_TEST_CASE(the_subject_is_told_as_its_issuer_spells_it) {
  BOOST_TEST(verdict_on(sign_jwt(of("Ada"), secret), by_secret).subject == "Ada");
}

BOOST_AUTO_TEST_CASE(rules_that_would_believe_anybody_are_refused) {
  BOOST_TEST(what_is_wrong_with(by_secret) == "");
  BOOST_TEST(what_is_wrong_with({"HS256", "short", {}, {}}) != "");
  BOOST_TEST(what_is_wrong_with({"RS256", secret, {}, {}}) != "");
  auto [mine, shown] = make_rsa_keys();
  BOOST_TEST(what_is_wrong_with({"HS256", shown, {}, {}}) != "");
  BOOST_TEST(what_is_wrong_with({"RS256", mine, {}, {}}) != ""); // Not for a node's disk.
  BOOST_TEST(what_is_wrong_with({"ES256", shown, {}, {}}) != "");
  BOOST_TEST(what_is_wrong_with({"RS256", shown.substr(0, 100), {}, {}}) != "");
}

BOOST_AUTO_TEST_CASE(a_client_is_told_the_fault_but_not_the_settings) {
  auto verdict = verdict_on(sign_jwt(of("ada", R"(, "iss": "me")"), secret),
                            {"HS256", secret, "https://inner.example.org"});
  BOOST_TEST(verdict.reason == "the token is from another issuer (iss)");
  BOOST_TEST(verdict.advice.ends_with("https://inner.example.org"));
}

BOOST_AUTO_TEST_CASE(another_claim_may_name_the_user) {
  trust by_login{"HS256", secret, {}, {}, "login"};
  BOOST_TEST(passes(of("auth0|7", R"(, "login": "ada")"), by_login));
  BOOST_TEST(!passes(of("ada", R"(, "login": "eve")"), by_login));
  BOOST_TEST(!passes(of("ada"), by_login));
}

BOOST_AUTO_TEST_CASE(every_key_of_a_file_lets_in) {
  auto [old_key, old_shown] = make_rsa_keys();
  auto [new_key, new_shown] = make_rsa_keys();
  trust both{"RS256", "# Until May\n" + old_shown + "\n" + new_shown};
  BOOST_TEST(lets_in_ada(sign_jwt(of("ada"), old_key, JWT_ALG_RS256, R"({"kid": "1"})"), both));
  BOOST_TEST(lets_in_ada(sign_jwt(of("ada"), new_key, JWT_ALG_RS256), both));
  BOOST_TEST(what_is_wrong_with({"RS256", old_shown + new_shown.substr(0, 100)})
             == "key 2 is not a public key for RS256");
}

BOOST_AUTO_TEST_CASE(a_key_set_that_is_of_no_use_is_refused_with_the_cause) {
  auto cause = [](const std::string& text) {
    jwt_keys keys;
    return read_key_set(text, keys).text;
  };
  // The public key of RFC 8037, A.2.
  std::string key =
    R"({"kty": "OKP", "crv": "Ed25519", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo")";
  BOOST_TEST(cause(R"({"keys": [7, {"kty": "new"}, )" + key + "}]}") == "");
  for (auto& useless :
       {key + R"(, "use": "enc"})", key + R"(, "alg": "HS256"})",
        std::string{R"({"kty": "oct", "k": "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0"})"},
        std::string{R"({"kty": "RSA", "n": "xyzw", "e": "AQAB"})"},
        std::string{R"({"kty": "EC", "crv": "P-256", "x": "AQAB", "y": "AQAB"})"}})
    BOOST_TEST(cause(R"({"keys": [)" + useless + "]}").starts_with("it has no key"), useless);
  BOOST_TEST(cause("<html>").starts_with("it is not a key set"));
  BOOST_TEST(cause(R"({"jwks_uri": "https://id.example.org/keys"})").ends_with("org/keys"));
  std::string many = key + "}";
  for (size_t i = 0; i < limits::jwt_keys; ++i)
    many += "," + key + "}";
  BOOST_TEST(cause(R"({"keys": [)" + many + "]}") == "it has more than 32 keys");
}

BOOST_AUTO_TEST_SUITE_END()
