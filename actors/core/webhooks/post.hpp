#pragma once

#include "actors/core/mail/actions.hpp"
#include "schema/webhook.hpp"

#include <chrono>
#include <string>
#include <vector>

// Requests to receivers, as Standard Webhooks 1.0 has them.

namespace parley {

struct http_post {
  uint64_t number = 0; ///< Its result has the same.
  webhook_id webhook;
  std::string url;
  bool by_key = false; ///< An API key set the URL (address_rules.hpp).
  std::string id;
  std::string body;
  std::vector<std::string> secrets; ///< Each signs it.
  std::chrono::microseconds within{};
  bool is_get = false; ///< It only fetches the URL: it has no body, and is not signed.
};

struct http_result {
  uint64_t number = 0;
  uint16_t status = 0;   ///< 0: no answer ...
  std::string trouble{}; ///< ... and why.
  std::chrono::seconds retry_after{};
  std::string body{};
  std::chrono::microseconds took{};

  bool is_success() const noexcept {
    return status / 100 == 2;
  }

  /// For operators.
  std::string in_words() const {
    return status == 0 ? trouble : "status " + std::to_string(status);
  }
};

/// For the log: a receiver has begun to fail, or answers again.
struct receiver_news {
  webhook_id webhook;
  std::string trouble; ///< Empty: it is over.
};

struct webhook_actions : actions {
  std::vector<http_post> posts;
  std::vector<receiver_news> news;
};

namespace core {

http_post make_post(uint64_t number, const webhook& to, std::string body, time_us now);

/// The header `webhook-signature`, for a request that leaves at that time.
std::string signature_of(const http_post& x, int64_t seconds);

} // namespace core

} // namespace parley
