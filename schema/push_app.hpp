#pragma once

#include "schema/limits/push.hpp"
#include "schema/wire.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

// The push settings of webhook.capnp as plain values.

namespace parley {

/// A named set of credentials for one provider.
struct push_app {
  std::string name{};
  wire::push_provider provider = wire::push_provider::apns;
  bool off = false;  ///< Nothing is sent, and tokens stay.
  bool text = false; ///< Notifications have the text of the message.

  std::string key{};        ///< The private key that signs, in PEM.
  std::string key_id{};     ///< Of APNs and FCM.
  std::string issuer{};     ///< APNs: the team. FCM: the account's address. Web Push: the contact.
  std::string topic{};      ///< APNs: the bundle id. FCM: the project.
  std::string url{};        ///< Of APNs and FCM: the provider's origin.
  std::string token_url{};  ///< Of FCM: where access tokens come from.
  std::string public_key{}; ///< Of Web Push, in base64 for URLs.
  std::vector<std::string> hosts{}; ///< Of Web Push: push services beside those of major browsers.

  friend bool operator==(const push_app&, const push_app&) = default;
};

/// How a cluster sends push notifications. It stands in the row of webhooks.
struct push_settings {
  std::vector<push_app> apps{};
  uint32_t delay_ms = std::chrono::milliseconds{limits::push_delay}.count();

  const push_app* find(std::string_view name) const noexcept {
    auto at = std::ranges::find(apps, name, &push_app::name);
    return at == apps.end() ? nullptr : &*at;
  }

  bool is_on() const noexcept {
    return std::ranges::any_of(apps, [](const push_app& x) { return !x.off; });
  }
};

/// Returns why the URL of a subscription is not taken, or an empty text. It must be HTTPS, and name
/// the push service of a major browser or one of the app's `hosts`, each of which is HOST or
/// HOST:PORT.
std::string why_not_endpoint(const push_app& app, std::string_view url);

} // namespace parley
