#include "actors/core/web/web_rules.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// Takes HOST or HOST:PORT. Browsers keep all names below localhost on their machine (RFC 6761).
bool is_loopback_name(std::string_view host) {
  auto name = host_without_port(host);
  return is_loopback_host(name)
         || (name.size() > 10 && equal_words(name.substr(name.size() - 10), ".localhost"));
}

bool is_passed_on(const http_request& x) {
  return x.field("x-forwarded-for") || x.field("forwarded") || x.field("x-real-ip");
}

/// SCHEME://HOST without the port that the scheme has anyway.
struct origin_parts {
  std::string_view scheme;
  std::string_view host;

  explicit origin_parts(std::string_view text) {
    auto end = text.find("://");
    if (end == std::string_view::npos)
      return; // "null", and what is none.
    scheme = text.substr(0, end);
    if (text.size() > end + 3 && text.ends_with('/'))
      text.remove_suffix(1);
    host = without_port_of(scheme, text.substr(end + 3));
  }

  static std::string_view without_port_of(std::string_view scheme, std::string_view host) {
    auto usual = equal_words(scheme, "https") ? std::string_view{":443"} : std::string_view{":80"};
    if (host.ends_with(usual))
      host.remove_suffix(usual.size());
    return host;
  }
};

bool same_origin(std::string_view a, std::string_view b) {
  origin_parts x{a};
  origin_parts y{b};
  return x.scheme.empty() ? equal_words(a, b)
                          : equal_words(x.scheme, y.scheme) && equal_words(x.host, y.host);
}

bool is_host_of(std::string_view url, std::string_view host) {
  return !url.empty() && equal_words(origin_parts{url}.host, host);
}

} // namespace

std::string fault_of_origin(std::string_view origin) {
  if (origin == "*" || origin == "null")
    return {};
  origin_parts parts{origin};
  auto is_odd = [](unsigned char c) { return c <= ' ' || c > '~' || c == ',' || c == '@'; };
  std::string text{origin};
  if (std::ranges::any_of(origin, is_odd))
    return text + " must be one origin in ASCII, as in https://app.example.org";
  if (parts.scheme.empty())
    return text + " needs a scheme, as in https://app.example.org";
  if (parts.host.find('*') != std::string_view::npos)
    return text + " has a wildcard: name each origin, or give * alone for all";
  if (parts.host.find_first_of("/?#") != std::string_view::npos)
    return text + " has a path: an origin ends with its host or port";
  return {};
}

bool web_rules::trusts(std::string_view address) const {
  return std::any_of(proxies.begin(), proxies.end(),
                     [address](const network& x) { return x.contains(address); });
}

std::string web_rules::client_of(const http_request& x, std::string_view peer) const {
  if (!trusts(peer)) // Loopback has no limits, and a proxy there must not lend that to everybody.
    return (is_passed_on(x) && is_loopback_host(peer) ? "via-" : "") + std::string{peer};
  // Each proxy appends who asked it, so only what stands behind trusted ones is known.
  auto chain = x.values("x-forwarded-for");
  while (!chain.empty() && trusts(host_without_port(chain.back())))
    chain.pop_back();
  return std::string{chain.empty() ? peer : host_without_port(chain.back())};
}

std::string web_rules::advise_on_proxy(const http_request& x, std::string_view peer) const {
  if (!is_passed_on(x) || trusts(peer))
    return {};
  std::string name{peer};
  return "X-Forwarded-For from " + name + " is ignored, so its clients share the limits of one "
         + "address: if it is your proxy, add --trusted-proxy " + name;
}

std::string web_rules::refuse_host(std::string_view host) const {
  if (!loopback || !proxies.empty() || is_loopback_name(host)
      || network::parse(host_without_port(host)) || is_host_of(address, host))
    return {};
  return "this node listens on " + listens + " only and is not " + std::string{host};
}

std::string web_rules::refuse_origin(const http_request& x, bool by_proxy) const {
  auto named = x.field("origin");
  if (!named)
    return {};
  origin_parts origin{*named};
  auto host = origin_parts::without_port_of(origin.scheme, x.field("host").value_or(""));
  auto safe = tls || (by_proxy && x.field("x-forwarded-proto") == "https");
  auto own = !origin.host.empty() && equal_words(origin.host, host)
             && (origin.scheme == "https" || (origin.scheme == "http" && !safe));
  auto of_developer =
    loopback && proxies.empty() && origin.scheme == "http" && is_loopback_name(origin.host);
  auto allowed = std::any_of(origins.begin(), origins.end(), [&](const std::string& known) {
    return known == "*" || same_origin(known, *named);
  });
  if (own || of_developer || allowed)
    return {};
  auto others = nodes ? nodes() : std::vector<std::string>{};
  others.push_back(address);
  for (auto& x : others)
    if (same_origin(x, *named))
      return {};
  return "origin " + std::string{*named} + " is not this host ("
         + std::string{x.field("host").value_or("")}
         + "): let the proxy pass Host, or add --web-origin";
}

} // namespace parley::core
