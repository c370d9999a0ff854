#include "node/dev/dev_hosts.hpp"

#include "actors/webhooks/http_client_transfer.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <fstream>
#include <sstream>
#include <strings.h>

namespace parley {

namespace {

/// The names that Docker and Podman give to a container's host.
constexpr std::array engine_names{"host.docker.internal", "host.containers.internal"};

/// Rootless Podman 5.3 and later maps this link-local address to the container's host.
constexpr auto podman_host = "169.254.1.2";

template <class Names>
bool is_among(const Names& names, const std::string& host) {
  return std::ranges::any_of(
    names, [&host](const std::string& x) { return ::strcasecmp(x.c_str(), host.c_str()) == 0; });
}

/// Returns the gateway of the default IPv4 route, or an empty string.
std::string default_gateway() {
  std::ifstream routes{"/proc/net/route"};
  for (std::string line; std::getline(routes, line);) {
    std::istringstream fields{line};
    std::string device;
    std::string destination;
    in_addr gateway{};
    std::array<char, INET_ADDRSTRLEN> text{};
    if (fields >> device >> destination >> std::hex >> gateway.s_addr && destination == "00000000"
        && gateway.s_addr != 0)
      return ::inet_ntop(AF_INET, &gateway, text.data(), text.size());
  }
  return {};
}

/// Docker on Linux has no name for a container's host. There it is the gateway.
std::vector<std::string> find_container_host() {
  for (auto name : engine_names)
    if (auto found = ask_the_system(name); !found.empty())
      return found;
  auto gateway = default_gateway();
  return gateway.empty() ? std::vector<std::string>{} : std::vector{gateway};
}

/// The container's own loopback comes first, because it may be the host's (--network host).
std::vector<std::string> resolve_in_container(const std::string& host) {
  auto is_engine_name = is_among(engine_names, host);
  auto result = is_engine_name ? std::vector<std::string>{} : ask_the_system(host);
  if (is_engine_name || core::is_loopback_host(host)) {
    static const auto outside = find_container_host();
    result.insert(result.end(), outside.begin(), outside.end());
  }
  return result;
}

} // namespace

bool is_dev_url(const dev_options& options, const std::string& url) {
  auto at = http_transfer::parse(url);
  if (!at)
    return false;
  return core::is_loopback_host(at->host) || is_among(options.hosts, at->host)
         || (options.is_in_container
             && (is_among(engine_names, at->host) || at->host == default_gateway()));
}

void route_to_dev_hosts(const dev_options& options, http_client::options& out) {
  if (options.is_in_container || !options.hosts.empty())
    out.rules.allowed = {*core::network::parse("0.0.0.0/0"), *core::network::parse("::/0")};
  if (options.is_in_container) {
    out.rules.exempt = {*core::network::parse(podman_host)};
    out.resolve = resolve_in_container;
  }
}

} // namespace parley
