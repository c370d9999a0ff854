#pragma once

#include "actors/core/net/tls.hpp"
#include "schema/address.hpp"

#include <CLI/CLI.hpp>

#include <memory>
#include <string>
#include <vector>

namespace parley::client {

/// Which nodes, and whether by TLS: `--connect`, `--tls` and `--tls-ca` of the
/// programs for clients.
struct connect_options {
  std::string nodes = "127.0.0.1:7710";
  bool tls = false;
  std::filesystem::path authority;

  void add_to(CLI::App& app) {
    app
      .add_option("--connect", nodes,
                  "Node addresses, HOST:PORT[,HOST:PORT...]; prefix ws:// or wss:// to use "
                  "WebSocket")
      ->capture_default_str();
    app.add_flag("--tls", tls, "Uses TLS with the system's CA certificates");
    app.add_option("--tls-ca", authority, "Uses TLS with the CA certificates in this file (PEM)")
      ->type_name("FILE")
      ->check(CLI::ExistingFile);
  }

  /// On an error, one line.
  status read(std::vector<address>& out, std::shared_ptr<core::tls_context>& how,
              bool& websocket) const {
    auto sealed = nodes.starts_with("wss://");
    websocket = sealed || nodes.starts_with("ws://");
    out = parse_addresses(websocket ? nodes.substr(nodes.find("//") + 2) : nodes, client_port);
    if (out.empty())
      return {ec::malformed, "--connect: " + nodes + " is not a valid HOST:PORT"};
    if (websocket && !sealed && (tls || !authority.empty()))
      return {ec::malformed, "--connect: ws:// is plain text; with TLS it is wss://"};
    return sealed || tls || !authority.empty() ? core::tls_context::trust(authority, how)
                                               : status{};
  }
};

} // namespace parley::client
