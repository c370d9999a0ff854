#include "actors/core/push/origin.hpp"

#include <algorithm>
#include <charconv>

namespace parley::core {

std::optional<origin> origin::of(std::string_view url) {
  constexpr auto none = std::string_view::npos;
  auto https = url.starts_with("https://");
  if ((!https && !url.starts_with("http://"))
      || !std::ranges::all_of(url, [](char c) { return c > ' ' && c <= '~' && c != '#'; }))
    return std::nullopt;
  auto begin = url.find("://") + 3;
  auto text = url.substr(0, url.find('/', begin));
  auto rest = text.substr(begin);
  auto is_ipv6 = rest.starts_with('[');
  auto end = is_ipv6 ? rest.find(']') : std::min(rest.find(':'), rest.size());
  if (end == none)
    return std::nullopt;
  auto host = is_ipv6 ? rest.substr(1, end - 1) : rest.substr(0, end);
  auto letters = is_ipv6 ? "0123456789abcdef:." : "0123456789abcdefghijklmnopqrstuvwxyz-.";
  if (host.empty() || host.find_first_not_of(letters) != none)
    return std::nullopt;
  rest.remove_prefix(is_ipv6 ? end + 1 : end);
  uint16_t port = https ? 443 : 80;
  if (!rest.empty()) {
    auto read = std::from_chars(rest.data() + 1, rest.data() + rest.size(), port);
    if (rest.front() != ':' || read.ec != std::errc{} || read.ptr != rest.data() + rest.size()
        || port == 0)
      return std::nullopt;
  }
  return origin{std::string{text}, std::string{host}, port, https};
}

} // namespace parley::core
