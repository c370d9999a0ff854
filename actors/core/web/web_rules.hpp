#pragma once

#include "actors/core/web/http_request.hpp"
#include "actors/core/web/network.hpp"
#include "actors/core/web/web_page.hpp"
#include "schema/cluster_settings.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// Whom a node serves over HTTP and WebSocket.
struct web_rules {
  std::string listens;              ///< HOST:PORT, as the operator gave it.
  bool loopback = true;             ///< Whether the node is meant for this machine alone.
  bool tls = false;                 ///< Whether it speaks TLS itself.
  std::vector<std::string> origins; ///< Whose pages may connect besides the node's own; * is all.
  std::vector<network> proxies;     ///< Who is believed when they say for whom they ask.
  std::string address{};            ///< Where browsers reach this node: a URL; empty: not known.
  std::function<std::vector<std::string>()> nodes{}; ///< Addresses of the others of the cluster.

  /// Returns the secret that hides the names of requests; nothing while the node does not know it.
  std::function<std::optional<std::string>()> request_key = [] { return std::string{}; };

  /// Returns the newest settings that the node knows, or null.
  std::function<settings_ptr()> settings = [] { return settings_ptr{}; };

  std::function<bool()> healthy{};        ///< For who watches the node.
  std::function<bool()> ready{};          ///< For who sends it clients.
  std::function<bool()> all_ready{};      ///< And all shards have leaders.
  std::shared_ptr<const web_page> chat{}; ///< For who has no client; none: not here.
  web_file library{};                     ///< For pages.
  web_file sealed_library{};              ///< Its module for sealed conversations.
  web_file schema{};                      ///< client.capnp
  std::string sign_in_url{};              ///< Where the chat sends people for a JSON Web Token.
  bool compresses = true;                 ///< Lists and pages, for clients that ask for it.

  bool trusts(std::string_view address) const;

  /// Returns the address that the limits for a request from `peer` count for: that of the peer, or
  /// of the client behind trusted proxies.
  std::string client_of(const http_request& x, std::string_view peer) const;

  /// Returns advice for the operator if a proxy that is not trusted has passed the request on, and
  /// an empty text otherwise. It may be the client's own proxy, so the request is served.
  std::string advise_on_proxy(const http_request& x, std::string_view peer) const;

  /// Why a request for this host is not for this node; empty if it is. A page whose name suddenly
  /// means 127.0.0.1 would else reach a developer's node. An address in digits, as from the Android
  /// emulator, cannot change its meaning.
  /// Behind a proxy a node has the names that the proxy gives it.
  std::string refuse_host(std::string_view host) const;

  /// Why a page may not connect; empty if it may. Programs that are no browsers name no origin.
  std::string refuse_origin(const http_request& x, bool by_proxy) const;
};

/// Returns why no browser sends `origin`, and an empty text if one may. A slash at the end and the
/// usual port of the scheme are no fault: they are ignored.
std::string fault_of_origin(std::string_view origin);

} // namespace parley::core
