#pragma once

#include "actors/core/previews/link_answer.hpp"
#include "actors/core/telemetry/preview_meters.hpp"
#include "actors/core/webhooks/address_rules.hpp"

#include <atomic>
#include <chrono>
#include <optional>
#include <shared_mutex>
#include <string>

namespace parley {

/// Resolves `link` against the URL `base`. Returns an empty text if the result is no URL.
std::string absolute_url(const std::string& link, const std::string& base);

/// Loads pages and pictures with libcurl. Blocks, and is safe to share.
///
/// It follows redirects itself. For each step it resolves the host and checks every address, and
/// libcurl connects to one of those. Steps share no connection and no cookie.
class preview_transfers {
public:
  struct loaded {
    preview_outcome outcome = preview_outcome::failed;
    std::string url{}; ///< The URL that has answered.
    std::string type{};
    std::string body{};
    std::string redirect{};
  };

  preview_transfers(core::address_rules rules, std::string authorities);

  /// `link` may be relative to the URL `base`.
  loaded get(std::string link, std::string base, link_target what);

  /// Returns once no thread is in a transfer, for none may be in OpenSSL when the process ends.
  void stop();

private:
  using clock = std::chrono::steady_clock;

  loaded get_from_any(const std::string& url, link_target what, clock::time_point until);

  /// Returns nothing if no request was sent.
  std::optional<loaded> get_from(const std::string& address, const std::string& url,
                                 link_target what, clock::duration within,
                                 size_t addresses_left) const;

  core::address_rules rules_;
  std::string authorities_; ///< A file of certificates; empty for those of the system.
  std::atomic<bool> stopped_{false};
  std::shared_mutex under_way_;
};

} // namespace parley
