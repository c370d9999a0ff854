#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace parley::core {

/// The scheme, host and port of a URL.
struct origin {
  std::string text; ///< As the URL has it, up to its path.
  std::string host; ///< An IPv6 address is without its brackets.
  uint16_t port = 0;
  bool https = false;

  /// Takes only http:// and https://, a host in small letters, and a path of visible ASCII.
  static std::optional<origin> of(std::string_view url);

  /// HOST or HOST:PORT.
  std::string_view authority() const noexcept {
    return std::string_view{text}.substr(text.find("://") + 3);
  }
};

} // namespace parley::core
