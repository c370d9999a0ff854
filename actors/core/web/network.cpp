#include "actors/core/web/network.hpp"

#include "actors/core/web/http_request.hpp"

#include <charconv>

#include <arpa/inet.h>

namespace parley::core {

namespace {

constexpr unsigned all_bits = 128;
constexpr unsigned bits_of_mapped = 96;

} // namespace

std::optional<network::bytes> network::read(std::string_view address) {
  bytes result{};
  auto is_ipv4 = address.find(':') == std::string_view::npos;
  auto text = (is_ipv4 ? "::ffff:" : "") + std::string{address};
  if (::inet_pton(AF_INET6, text.c_str(), result.data()) != 1)
    return std::nullopt;
  return result;
}

std::optional<network> network::parse(std::string_view text) {
  auto slash = text.find('/');
  auto address = text.substr(0, slash);
  auto read_first = read(address);
  if (!read_first)
    return std::nullopt;
  network result;
  result.first_ = *read_first;
  result.bits_ = all_bits;
  if (slash == std::string_view::npos)
    return result;
  auto digits = text.substr(slash + 1);
  unsigned bits = 0;
  auto [end, wrong] = std::from_chars(digits.begin(), digits.end(), bits);
  auto before = address.find(':') == std::string_view::npos ? bits_of_mapped : 0;
  if (digits.empty() || wrong != std::errc{} || end != digits.end() || bits > all_bits - before)
    return std::nullopt;
  result.bits_ = before + bits;
  return result;
}

bool network::contains(std::string_view address) const {
  auto x = read(address);
  if (!x)
    return false;
  for (unsigned bit = 0; bit < bits_; bit += 8) {
    auto rest = bits_ - bit;
    auto mask = static_cast<uint8_t>(rest >= 8 ? 0xff : 0xff << (8 - rest));
    if (((*x)[bit / 8] ^ first_[bit / 8]) & mask)
      return false;
  }
  return true;
}

std::optional<std::string> network::ipv4_in(std::string_view address) {
  auto is_in = [address](std::string_view range) { return parse(range)->contains(address); };
  auto is_6to4 = is_in("2002::/16");
  auto is_compatible = is_in("::/96") && !is_in("::/127");
  if (!is_6to4 && !is_compatible && !is_in("64:ff9b::/96") && !is_in("::ffff:0:0:0/96"))
    return std::nullopt;
  auto all = *read(address);
  std::array<char, INET_ADDRSTRLEN> text{};
  return ::inet_ntop(AF_INET, &all[is_6to4 ? 2 : bits_of_mapped / 8], text.data(), text.size());
}

bool is_loopback_host(std::string_view host) {
  if (host.starts_with('[') && host.ends_with(']'))
    host = host.substr(1, host.size() - 2);
  if (host.find_first_not_of("0123456789.") == std::string_view::npos) {
    in_addr address{}; // Resolvers also take short forms, as in 127.1.
    return ::inet_aton(std::string{host}.c_str(), &address) != 0
           && ntohl(address.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
  }
  return equal_words(host, "localhost") || network::parse("::1")->contains(host)
         || network::parse("127.0.0.0/8")->contains(host);
}

std::string_view host_without_port(std::string_view text) {
  if (auto end = text.find(']'); text.starts_with('[') && end != std::string_view::npos)
    return text.substr(1, end - 1);
  auto colon = text.find(':');
  return colon == text.rfind(':') ? text.substr(0, colon) : text; // IPv6 has several colons.
}

} // namespace parley::core
