#include "node/options/options_dev.hpp"

#include "actors/webhooks/http_client_transfer.hpp"

#include <CLI/CLI.hpp>
#include <set>
#include <string_view>

namespace parley {

namespace {

/// A new option is refused until it stands here.
bool is_for_development(std::string_view name) {
  static const std::set<std::string_view> allowed{"dev",
                                                  "setup",
                                                  "fixture",
                                                  "dev-host",
                                                  "dev-container",
                                                  "config",
                                                  "listen",
                                                  "admin-listen",
                                                  "http-listen",
                                                  "allow-plaintext",
                                                  "advertise",
                                                  "advertise-web",
                                                  "web-origin",
                                                  "web-listen",
                                                  "trusted-proxy",
                                                  "webhook-ca",
                                                  "link-previews",
                                                  "link-preview-ca",
                                                  "writing",
                                                  "second-login",
                                                  "token-days",
                                                  "no-chat",
                                                  "no-compression",
                                                  "search",
                                                  "search-prefixes",
                                                  "sealed",
                                                  "strangers",
                                                  "strangers-later",
                                                  "confine",
                                                  "directory",
                                                  "reserve-names",
                                                  "notices",
                                                  "sign-in-url",
                                                  "connections",
                                                  "connections-per-address",
                                                  "limit-loopback",
                                                  "user-rate",
                                                  "max-queue-delay",
                                                  "io-threads",
                                                  "workers",
                                                  "hashers",
                                                  "cache",
                                                  "disk-reserve",
                                                  "file-limit",
                                                  "file-quota"};
  return allowed.contains(name) || name.starts_with("jwt-") || name.starts_with("keep-")
         || name.starts_with("log-");
}

std::string check_host(const std::string& host) {
  auto at = http_transfer::parse("http://" + host);
  auto is_address = host.find('/') == std::string::npos && core::network::parse(host);
  return is_address || (at && at->host == host)
           ? ""
           : "must be a host name or an IP address, without a scheme or a port, not '" + host + "'";
}

} // namespace

void add_dev_options(CLI::App& app, dev_options& out) {
  auto dev =
    app
      .add_flag(
        "--dev", out.is_on,
        "Runs a node for development: its data is temporary, it ignores PARLEY_* variables, and it captures webhooks and pushes")
      ->configurable(false)
      ->disable_flag_override();
  app
    .add_option("--setup", out.setup, "Applies this setup file at startup, as parleyctl apply does")
    ->type_name("FILE")
    ->check(CLI::ExistingFile)
    ->configurable(false)
    ->needs(dev);
  app
    .add_flag(
      "--fixture", out.is_fixture,
      "For tests: uses free ports, creates no sample data, prints one line of JSON, and exits "
      "when standard input closes")
    ->configurable(false)
    ->needs(dev);
  app
    .add_option("--dev-host", out.hosts,
                "A host besides loopback to which --dev sends webhooks, instead of only capturing "
                "them; may be given several times")
    ->type_name("HOST")
    ->check(check_host)
    ->configurable(false)
    ->needs(dev);
  app
    .add_flag("--dev-container", out.is_in_container,
              "For --dev in a container: webhooks for localhost or host.docker.internal reach the "
              "container's host")
    ->configurable(false)
    ->needs(dev);
}

void settle_dev_options(const CLI::App& app, node_options& out) {
  for (auto x : app.get_options())
    if (x->count() != 0 && !is_for_development(x->get_single_name()))
      throw CLI::ValidationError{
        "--" + x->get_single_name()
        + " cannot be used with --dev, which runs one node with temporary data in plain text, "
          "and calls only this machine and the hosts of --dev-host"};
  for (auto name : {"--admin-listen", "--http-listen"})
    if (app.count(name) != 0 && app[name]->as<std::string>() == "none")
      throw CLI::ValidationError{name, "--dev needs this address; port 0 takes a free one"};
  if (auto at = http_transfer::parse(out.issuer.key_set);
      out.issuer.is_url() && !(at && is_loopback(at->host)))
    throw CLI::ValidationError{
      "--jwt-jwks",
      "--dev fetches keys only from loopback; save the key set in a file, and name that"};
  out.allow_plaintext = true;
  out.webhook_networks = out.preview_networks = {"127.0.0.0/8", "::1"};
  if (app.count("--log-level") == 0)
    out.log_level = "warn";
}

} // namespace parley
