#pragma once

#include "actors/core/web/http_request.hpp"
#include "actors/core/web/network.hpp"
#include "actors/core/web/web_page.hpp"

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
  bool loopback = true;             ///< Whether that can be reached from this machine alone.
  bool tls = false;                 ///< Whether it speaks TLS itself.
  std::vector<std::string> origins; ///< Whose pages may connect besides the node's own; * is all.
  std::vector<network> proxies;     ///< Who is believed when they say for whom they ask.
  std::string request_key{};        ///< Secret of the cluster: hides the names of requests.
  std::string address{};            ///< Where browsers reach this node: a URL; empty: not known.
  std::function<std::vector<std::string>()> nodes{}; ///< Addresses of the others of the cluster.
  std::function<bool()> healthy{};                   ///< For who watches the node.
  std::function<bool()> ready{};                     ///< For who sends it clients.
  std::shared_ptr<const web_page> chat{};            ///< For who has no client; none: not here.
  web_file library{};                                ///< For pages.
  std::string sign_in_url{}; ///< Where the chat sends people for a JSON Web Token.

  bool trusts(std::string_view address) const;

  /// For whom somebody at `peer` asks: themselves, or who stands behind proxies that are trusted.
  /// Nothing if they ask for somebody and are not trusted.
  std::optional<std::string> client_of(const http_request& x, std::string_view peer) const;

  /// Why a request for this host is not for this node; empty if it is. A page whose name suddenly
  /// means 127.0.0.1 would else reach a developer's node.
  /// Behind a proxy a node has the names that the proxy gives it.
  std::string refuse_host(std::string_view host) const;

  /// Why a page may not connect; empty if it may. Programs that are no browsers name no origin.
  std::string refuse_origin(const http_request& x, bool by_proxy) const;
};

} // namespace parley::core
