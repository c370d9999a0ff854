#pragma once

#include "schema/error.hpp"
#include "schema/ids.hpp"

#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace parley {

struct s3_credentials {
  std::string id;
  std::string secret;
  std::string token{}; ///< Only temporary credentials have a session token.
  time_us ends = 0;    ///< 0 if the source does not say.
};

/// The credentials that sign a request, by AWS's signature version 4.
struct s3_signer {
  s3_credentials credentials;
  std::string region;
  const char* service = "s3";
};

/// A request to the store, or to a service that gives credentials for it.
struct s3_request {
  std::string peer; ///< Names the other side in errors, as in "S3 at https://s3.example.org".
  std::string_view method;
  std::string url; ///< Its query is sorted and encoded, because it is signed as it is written.
  std::vector<std::string> headers{};
  std::string_view body{};
  std::optional<s3_signer> signer{};
};

struct s3_answer {
  long status = 0;
  std::string body;
  std::chrono::seconds retry_after{};

  bool is_success() const noexcept {
    return status / 100 == 2;
  }

  /// Returns true if the other side is busy or has failed, so that a later request may succeed.
  bool may_pass() const noexcept {
    return status >= 500 || status == 429;
  }

  bool is_throttled() const noexcept {
    return status == 429 || status == 503;
  }
};

/// Sends one request after the other over a connection that it keeps. It follows no redirect and
/// uses no proxy.
class s3_connection {
public:
  /// Empty `authorities` are those of the system.
  s3_connection(std::filesystem::path authorities, std::stop_token stop);

  /// Returns `retry` if no answer has come, and success for an answer of any status.
  status send(const s3_request& x, s3_answer& out);

private:
  std::filesystem::path authorities_;
  std::stop_token stop_;
  std::unique_ptr<void, void (*)(void*)> curl_;
};

} // namespace parley
