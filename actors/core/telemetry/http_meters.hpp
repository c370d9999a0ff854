#pragma once

#include "actors/core/telemetry/meters.hpp"

#include <map>
#include <mutex>

namespace parley {

/// One answer to a client's HTTP request.
struct http_outcome {
  std::string_view route; ///< A static name, so that clients cannot create series.
  unsigned status = 0;
  std::chrono::microseconds took{}; ///< From the complete request to the head of the answer.
  uint64_t request = 0;             ///< Its number in the session, as in `Parley-Request`.
  ec code = ec::none;               ///< Of a route's refusal.
  bool is_logged_in = false;
  bool may_wait = false; ///< The client decides how long it takes, as in a long poll or an upload.
};

struct route_figures {
  std::map<unsigned, uint64_t> by_status;
  durations took{};
};

using http_figures = std::map<std::string_view, route_figures>;

/// Counts and times HTTP answers by route. Any thread may use it.
class http_meters {
public:
  void add(const http_outcome& x) {
    std::lock_guard guard{mutex_};
    auto& route = routes_[x.route];
    ++route.by_status[x.status];
    route.took.add(x.took);
  }

  http_figures read() const {
    std::lock_guard guard{mutex_};
    return routes_;
  }

private:
  mutable std::mutex mutex_;
  http_figures routes_;
};

} // namespace parley
