#include "actors/core/webhooks/address_rules.hpp"

#include "schema/limits/previews.hpp"

#include <algorithm>
#include <initializer_list>

namespace parley::core {

namespace {

std::vector<network> networks(std::initializer_list<std::string_view> texts) {
  std::vector<network> result;
  for (auto text : texts)
    result.push_back(*network::parse(text));
  return result;
}

bool is_in(const std::vector<network>& all, std::string_view address) {
  return std::ranges::any_of(all, [address](const network& x) { return x.contains(address); });
}

/// Link-local; "this host"; multicast and reserved; Teredo and local NAT64, which hide another
/// address; and the metadata services of clouds that are not link-local.
bool is_never_allowed(std::string_view address) {
  static const auto all =
    networks({"169.254.0.0/16", "fe80::/10", "0.0.0.0/8", "::", "224.0.0.0/3", "ff00::/8",
              "2001::/32", "64:ff9b:1::/48", "100.100.100.200", "168.63.129.16", "192.0.0.192",
              "fd00:ec2::/32", "fd20:ce::254", "fd00:c1::a9fe:a9fe"});
  return is_in(all, address);
}

/// By IANA's registries of special-purpose addresses.
bool is_public(std::string_view address) {
  static const auto global = networks({"0.0.0.0/0", "2000::/3", "64:ff9b::/96"});
  static const auto special =
    networks({"10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "172.16.0.0/12", "192.0.0.0/24",
              "192.0.2.0/24", "192.88.99.0/24", "192.168.0.0/16", "198.18.0.0/15",
              "198.51.100.0/24", "203.0.113.0/24", "2001::/23", "2001:db8::/32", "3fff::/20"});
  return is_in(global, address) && !is_in(special, address);
}

} // namespace

std::string_view address_rules::why_not(std::string_view address, bool by_key, bool https) const {
  if (is_in(exempt, address))
    return {};
  auto inner = network::ipv4_in(address).value_or(std::string{address});
  if (!network::parse(address) || is_never_allowed(address) || is_never_allowed(inner))
    return "no webhook may go to a link-local, metadata or multicast address";
  if (!by_key || is_in(allowed, address) || (https && is_public(address) && is_public(inner)))
    return {};
  return "the webhook of an API key may only go to public HTTPS, or to what --webhook-allow names";
}

bool address_rules::allows_link(std::string_view address, uint16_t port, bool https) const {
  auto usual = https ? limits::link_https_port : limits::link_http_port;
  return why_not(address, true, true).empty()
         && ((public_links && port == usual) || is_in(allowed, address));
}

} // namespace parley::core
