#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace parley::core {

/// A range of IP addresses, as in 10.0.0.0/8 or 2001:db8::/32; one alone is a range as well.
class network {
public:
  /// Nothing if it is none.
  static std::optional<network> parse(std::string_view text);

  bool contains(std::string_view address) const;

  /// The IPv4 address that an IPv6 one leads to: by NAT64, 6to4, or as a compatible one.
  static std::optional<std::string> ipv4_in(std::string_view address);

private:
  using bytes = std::array<uint8_t, 16>; ///< Of IPv6; IPv4 is mapped (RFC 4291, 2.5.5.2).

  static std::optional<bytes> read(std::string_view address);

  bytes first_{};
  unsigned bits_ = 0;
};

/// Returns whether `host` is `localhost` or a loopback address; one of IPv6 may stand in brackets.
/// A name such as 127.example.org is neither.
bool is_loopback_host(std::string_view host);

/// Returns the host of HOST, HOST:PORT, [IPV6] or [IPV6]:PORT, without brackets.
std::string_view host_without_port(std::string_view text);

} // namespace parley::core
