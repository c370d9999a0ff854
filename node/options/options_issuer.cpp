#include "node/options/options_issuer.hpp"

#include "actors/core/web/network.hpp"
#include "actors/webhooks/http_client_transfer.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>

namespace parley {

void add_issuer_options(CLI::App& app, issuer_options& out) {
  app
    .add_option("--jwt-jwks", out.key_set,
                "The key set (JWKS) of the identity provider whose JSON Web Tokens log users "
                "in. The node follows key rotation")
    ->type_name("URL|FILE");
  app
    .add_option("--jwt-ca", out.authorities,
                "CA certificates for verifying the URL of --jwt-jwks, instead of the system's")
    ->type_name("FILE")
    ->check(CLI::ExistingFile);
  app
    .add_option("--jwt-key", out.key_file,
                "Instead of --jwt-jwks: public keys in PEM, or the secret of HS256 to HS512. "
                "SIGHUP reads the file again")
    ->type_name("FILE");
  app.add_option("--jwt-algorithm", out.algorithm, "The algorithm of --jwt-key")
    ->check(CLI::IsMember(
      {"HS256", "HS384", "HS512", "RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "EdDSA"}));
  app.add_option("--jwt-issuer", out.rules.issuer,
                 "Required issuer (iss) of tokens; by default any");
  app.add_option(
    "--jwt-audience", out.rules.audience,
    "Required audience (aud) of tokens; without this option, tokens that have an audience are "
    "refused");
  app
    .add_option(
      "--jwt-party", out.rules.parties,
      "Authorized party (azp or client_id) whose tokens are accepted; 'none' accepts tokens "
      "without one. With this option, tokens need no aud. May be given several times")
    ->type_name("APP");
  app.add_option("--jwt-claim", out.rules.claim, "The claim that names the user")
    ->capture_default_str();
  app.add_flag(
    "--jwt-ids", out.rules.ids,
    "Treats that claim as your app's user id, such as auth0|64f1, and derives the user name "
    "from it");
  app
    .add_option(
      "--jwt-tenant-claim", out.tenant_claim,
      "The claim that names the user's tenant; tokens without it are refused. It needs --jwt-ids")
    ->type_name("NAME");
}

std::string check_issuer_options(const issuer_options& x) {
  if (!x.key_set.empty() && (!x.key_file.empty() || !x.algorithm.empty()))
    return "--jwt-jwks cannot be used with --jwt-key and --jwt-algorithm: each key of a set has "
           "its own algorithm";
  if (x.key_file.empty() != x.algorithm.empty())
    return "--jwt-key and --jwt-algorithm must be given together";
  if (!x.key_set.empty()
      && (x.rules.issuer.empty() || (x.rules.audience.empty() && x.rules.parties.empty())))
    return "--jwt-jwks needs --jwt-issuer and --jwt-audience or --jwt-party, because providers sign "
           "for many apps with the same keys";
  if (x.rules.audience == "account" && x.rules.parties.empty())
    return "--jwt-audience account needs --jwt-party, because all clients of a Keycloak realm have "
           "that audience";
  if (!x.rules.parties.empty() && !x.is_given())
    return "--jwt-party needs --jwt-jwks or --jwt-key";
  if (std::ranges::any_of(x.rules.parties, &std::string::empty))
    return "--jwt-party needs the name of an app, or none";
  if (x.rules.ids && !x.is_given())
    return "--jwt-ids needs --jwt-jwks or --jwt-key";
  if (!x.tenant_claim.empty() && !x.rules.ids)
    return "--jwt-tenant-claim needs --jwt-ids, because the users of a tenant have the app's ids";
  if (!x.authorities.empty() && !x.is_url())
    return "--jwt-ca needs a URL in --jwt-jwks";
  auto at = http_transfer::parse(x.key_set);
  if (x.is_url() && !(at && (at->https || core::is_loopback_host(at->host))))
    return "--jwt-jwks must be a file or a URL with https://, and without a user or a password; "
           "http:// is only for loopback";
  return {};
}

} // namespace parley
