#pragma once

#include "actors/webhooks/http_client.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace parley {

/// Must precede every other use of libcurl. Any thread may call it, any number of times.
void begin_curl();

/// The IP addresses of a host. Blocks.
std::vector<std::string> ask_the_system(const std::string& host);

/// One request after the other, over connections that it keeps. Blocks.
class http_transfer {
public:
  struct place {
    std::string host; ///< An IPv6 address without its brackets.
    bool https = false;
    uint16_t port = 0;
  };

  /// `how` must outlive it.
  explicit http_transfer(const http_client::options& how);
  ~http_transfer();

  http_transfer(const http_transfer&) = delete;
  http_transfer& operator=(const http_transfer&) = delete;

  /// Nothing if it is no URL that a webhook may have.
  static std::optional<place> parse(const std::string& url);

  http_result post(const http_post& x);

private:
  using clock = std::chrono::steady_clock;

  /// Of a host; the first one worked last.
  struct resolved {
    std::vector<std::string> addresses;
    clock::time_point until;
  };

  resolved& resolve(const std::string& host);
  http_result post_to_any(const http_post& x, const place& at, clock::time_point until);

  /// Nothing if the address takes no connection, and it is not the last one.
  std::optional<http_result> post_to(const std::string& address, const http_post& x,
                                     clock::duration within, size_t addresses_left);

  const http_client::options& how_;
  void* curl_;
  std::map<std::string, resolved> hosts_;
};

} // namespace parley
