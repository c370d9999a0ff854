#pragma once

#include "actors/core/webhooks/address_rules.hpp"
#include "actors/core/webhooks/post.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace parley {

/// Sends the requests of webhooks, and those for an issuer's keys, with libcurl. Each runs in a
/// thread, so the caller must bound how many are under way. Safe to share.
///
/// A name is resolved here, and every address of it is checked. libcurl connects to one of those
/// and resolves nothing. It follows no redirect, and takes no proxy from the environment.
class http_client {
public:
  struct options {
    core::address_rules rules{};
    std::string authorities{}; ///< A file of certificates to trust instead of the system's.

    /// The IP addresses of a host; by default the system is asked.
    std::function<std::vector<std::string>(const std::string&)> resolve{};

    /// Gets each request, and decides whether to `send` it. Only a node for development has one.
    std::function<http_result(const http_post&, const std::function<http_result()>& send)>
      intercept{};
  };

  explicit http_client(options how);

  /// Nothing is answered afterwards.
  ~http_client();

  http_client(const http_client&) = delete;
  http_client& operator=(const http_client&) = delete;

  const options& how() const noexcept;

  /// `then` is called once, in another thread.
  void post(http_post x, std::function<void(http_result)> then);

  /// What is wrong with a URL, as far as can be seen without a resolver; empty: nothing.
  std::string why_not(const std::string& url, bool by_key) const;

private:
  struct pool;

  std::shared_ptr<pool> pool_;
};

} // namespace parley
