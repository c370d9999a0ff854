#pragma once

#include "persistence/backup/cluster/backup_target.hpp"
#include "persistence/objects/timekeeper.hpp"
#include "tests/simulation/recovery/fibers.hpp"

#include <map>
#include <random>

namespace parley::simulation {

/// A program that uses the bucket. Once it has ended, its requests and pauses fail.
struct process {
  bool is_running = true;
  bool is_cut_off = false; ///< It does not reach the bucket.

  /// Is told of each of its writes when that takes effect.
  std::function<void(const std::string& name)> on_put = [](const std::string&) {};
};

using process_ptr = std::shared_ptr<process>;

/// An object store under virtual time. A request takes effect at some moment between its call and
/// its return. A write that fails may take effect too, even after it has returned.
class simulated_bucket {
public:
  static constexpr std::string_view name = "/backups";

  /// A write that has timed out takes effect within this time, or never.
  static constexpr std::chrono::seconds late_write_within{10};

  enum class health : uint8_t {
    good,
    flaky,
    down,
    throttling, ///< It answers in bursts with SlowDown, and takes one write a second for each name.
  };

  simulated_bucket(fibers& time, std::mt19937_64& dice) : time_(time), dice_(dice) {
    // nop
  }

  /// Without a process, requests take no time and never fail. Throttled ones are retried as in S3.
  std::shared_ptr<backup_target> open(const process_ptr& by, const shared_keys& keys,
                                      retry_options retries = {});

  timekeeper clock_of(const process_ptr& x);

  time_us now() const noexcept {
    return epoch + time_.now().count();
  }

  time_us epoch = 1'800'000'000'000'000; ///< The wall clock at the start; it may leap.
  health state = health::good;
  std::map<std::string, std::string> objects;
  size_t throttled = 0; ///< Requests that got SlowDown.

private:
  class client;

  /// Returns true if a request gets SlowDown now. `written` is the name that it puts, if any.
  bool throttles(const std::string& written);

  /// Runs `effect` at the moment of a request.
  status request(const process_ptr& by, bool writes, std::function<void()> effect);

  fibers& time_;
  std::mt19937_64& dice_;
  fibers::duration slow_until_{};
  std::map<std::string, fibers::duration> writable_at_;
};

} // namespace parley::simulation
