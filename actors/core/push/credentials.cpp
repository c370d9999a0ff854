#include "actors/core/push/credentials.hpp"

#include "actors/core/push/origin.hpp"
#include "actors/core/push/signing_key.hpp"
#include "actors/core/web/network.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"

#include <algorithm>

namespace parley::core {

namespace {

using wire::push_provider;

/// These settings go into headers and paths as they are.
bool is_plain_setting(std::string_view x, std::string_view signs) {
  return !x.empty() && std::ranges::all_of(x, [signs](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
           || signs.find(c) != std::string_view::npos;
  });
}

bool is_visible_setting(std::string_view x) {
  return std::ranges::all_of(x, [](char c) { return c > ' ' && c <= '~'; });
}

std::string check_sizes(const push_app& x) {
  if (x.name.size() > limits::push_app_name_bytes || !is_plain_setting(x.name, "-_."))
    return "the name of a push app must have 1 to " + std::to_string(limits::push_app_name_bytes)
           + " letters, digits, '-', '_' or '.'";
  if (x.key.size() > limits::push_key_bytes)
    return "a key can have at most " + std::to_string(limits::push_key_bytes) + " bytes";
  if (x.hosts.size() > limits::push_hosts)
    return "an app can have at most " + std::to_string(limits::push_hosts) + " hosts";
  auto is_long = [](const std::string& y) { return y.size() > limits::push_setting_bytes; };
  if (std::ranges::any_of(x.hosts, is_long) || is_long(x.key_id) || is_long(x.issuer)
      || is_long(x.topic) || is_long(x.url) || is_long(x.token_url) || is_long(x.public_key))
    return "a setting can have at most " + std::to_string(limits::push_setting_bytes) + " bytes";
  if (x.provider != push_provider::web && !x.hosts.empty())
    return "only Web Push can have hosts";
  return {};
}

std::string check_signing_key(const push_app& x) {
  if (x.key.empty())
    return "the private key is missing";
  auto key = signing_key::read(x.key);
  auto has = [&x](std::string_view text) { return x.key.find(text) != std::string::npos; };
  if (!key && has("ENCRYPTED"))
    return "the key is encrypted: remove its password with openssl pkey";
  if (!key && (has("BEGIN CERTIFICATE") || has("PUBLIC KEY")))
    return "this is a certificate or a public key, and the private key is needed";
  if (!key)
    return "the key cannot be read: it must be whole and in PEM, from -----BEGIN PRIVATE KEY-----";
  if (x.provider == push_provider::fcm && key->rsa_bits() < limits::push_rsa_bits)
    return "FCM needs the RSA key of a service account, with at least "
           + std::to_string(limits::push_rsa_bits) + " bits";
  if (x.provider == push_provider::apns && !key->is_p256())
    return "APNs needs a key of the curve P-256, as in the .p8 file from Apple";
  if (x.provider == push_provider::web && !key->is_p256())
    return "Web Push needs a key of the curve P-256";
  if (x.provider == push_provider::web && x.public_key != base64_for_urls(key->public_point()))
    return "the public key does not belong to the private key";
  return {};
}

std::string check_provider_url(const std::string& what, const std::string& url, bool has_path) {
  auto at = origin::of(url);
  if (!at || (!has_path && at->text != url))
    return what + " must be https://HOST or https://HOST:PORT in lower case, "
           + (has_path ? "and a path" : "without a path");
  if (!at->https && !is_loopback_host(at->host))
    return what + " may begin with http:// only on loopback";
  return {};
}

std::string check_apns_app(const push_app& x) {
  if (!is_plain_setting(x.key_id, ""))
    return "APNs needs the key id: the letters and digits in the name of the .p8 file";
  if (!is_plain_setting(x.issuer, ""))
    return "APNs needs the team id: the letters and digits that the developer account shows";
  if (!is_plain_setting(x.topic, "-._"))
    return "APNs needs the topic: the app's bundle id, such as org.example.chat";
  return check_provider_url("the URL", x.url, false);
}

std::string check_fcm_app(const push_app& x) {
  if (!is_plain_setting(x.topic, "-_.:") || x.topic.starts_with('.'))
    return "FCM needs the project: the project_id of the service account";
  if (x.issuer.find('@') == std::string::npos || !is_visible_setting(x.issuer))
    return "FCM needs the address of the service account: its client_email";
  if (!is_visible_setting(x.key_id))
    return "the private_key_id of the service account must be ASCII without blanks";
  auto wrong = check_provider_url("the URL", x.url, false);
  return wrong.empty() ? check_provider_url("the token URL", x.token_url, true) : wrong;
}

std::string check_web_app(const push_app& x) {
  auto is_mail = x.issuer.starts_with("mailto:") && x.issuer.find('@') != std::string::npos;
  auto is_page = x.issuer.starts_with("https://") && origin::of(x.issuer);
  if ((!is_mail && !is_page) || !is_visible_setting(x.issuer))
    return "Web Push needs a contact, such as mailto:ops@example.org or https://example.org";
  for (auto& host : x.hosts)
    if (auto at = origin::of("https://" + host); !at || at->authority() != host || host[0] == '[')
      return "a host must be HOST or HOST:PORT in lower case, such as push.example.org";
  return {};
}

} // namespace

void complete_app(push_app& x) {
  auto fill = [](std::string& setting, std::string_view with) {
    if (setting.empty())
      setting = with;
  };
  switch (x.provider) {
    case push_provider::apns:
      return fill(x.url, "https://api.push.apple.com");
    case push_provider::fcm:
      fill(x.url, "https://fcm.googleapis.com");
      return fill(x.token_url, "https://oauth2.googleapis.com/token");
    case push_provider::web:
      if (x.key.empty())
        x.key = signing_key::generate();
      if (auto key = signing_key::read(x.key); key && key->is_p256())
        fill(x.public_key, base64_for_urls(key->public_point()));
  }
}

std::string check_app(const push_app& x) {
  for (auto check : {check_sizes, check_signing_key})
    if (auto wrong = check(x); !wrong.empty())
      return wrong;
  switch (x.provider) {
    case push_provider::apns:
      return check_apns_app(x);
    case push_provider::fcm:
      return check_fcm_app(x);
    case push_provider::web:
      return check_web_app(x);
  }
  return "this node does not know the app's provider";
}

} // namespace parley::core
