#pragma once

#include "persistence/objects/object_store.hpp"
#include "persistence/objects/timekeeper.hpp"
#include "schema/retry.hpp"

#include <functional>
#include <mutex>
#include <optional>

namespace parley {

/// The result of one attempt of a request. The code `retry` asks for another.
struct attempt_result {
  status done{};
  bool is_throttled = false; ///< The store has answered 429 or 503.
  std::chrono::seconds retry_after{};
};

/// Applies the retry policy (schema/retry.hpp) to the blocking requests to one object store. A
/// budget above the default counts only once the store has accepted or throttled a request, so that
/// a wrong address fails at once. Any thread may use it.
class retrier {
public:
  retrier(retry_options how, timekeeper clock, std::function<uint64_t()> random);

  /// Repeats `attempt` until it ends without `retry`, or the budget is spent.
  status run(const std::function<attempt_result()>& attempt);

private:
  using time = std::chrono::microseconds;

  /// Returns nothing if the limit of requests in flight allows none now.
  std::optional<attempt_result> try_once(const std::function<attempt_result()>& attempt);

  time budget();
  void report(const status& why);

  time now() const {
    return time{clock_.now()};
  }

  retry_options how_;
  timekeeper clock_;
  std::function<uint64_t()> random_;
  std::mutex mutex_;
  adaptive_limit limit_;
  size_t in_flight_ = 0;
  bool has_answered_ = false;
  std::string last_throttling_; ///< The error of the last throttled request.
  time report_at_{};
};

} // namespace parley
