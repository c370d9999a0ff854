#pragma once

#include "schema/fact.hpp"

#include <chrono>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

namespace parley {

/// The requests and refusals of each tenant on this node in the last minutes. They are no metrics,
/// because each tenant would be a series. Any thread may use it.
class tenant_traffic {
public:
  using time = std::chrono::microseconds;

  void add(std::string_view tenant, uint64_t requests, uint64_t failures, time now);

  /// Returns the tenants with the most requests, and those with the most failures.
  facts describe(time now);

private:
  struct counts {
    uint64_t requests = 0;
    uint64_t failures = 0;
  };

  using window = std::map<std::string, counts, std::less<>>;

  void advance(time now);

  std::mutex mutex_;
  window current_;
  window previous_;
  time ends_at_{};
};

} // namespace parley
