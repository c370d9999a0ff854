#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

// The types that the notifier and its HTTP client exchange.

namespace parley {

/// A POST to a provider. It has secrets and a token, and must not be logged.
struct push_request {
  uint64_t number = 0; ///< Its answer has the same.
  std::string url{};
  std::vector<std::string> headers{}; ///< Each is "name: value".
  std::string body{};

  /// Requests of different pools share no connection: Apple binds a connection to one key.
  uint64_t pool = 0;
  bool by_user = false; ///< A user has named the URL, so its addresses must be public.
  bool to_apns = false; ///< It needs HTTP/2, even without TLS.
};

struct push_answer {
  enum class ending : uint8_t {
    answered,
    broken,      ///< The request may have left, and has no answer.
    unreachable, ///< The host has no address, takes no connection, or has a wrong certificate.
    forbidden,   ///< The host has an address to which the request may not go.
  };

  uint64_t number = 0;
  ending how = ending::answered;
  uint16_t status = 0;
  std::string body{};
  std::chrono::seconds retry_after{};
  std::string trouble{}; ///< Why there is no answer. It has no part of the URL.
};

} // namespace parley
