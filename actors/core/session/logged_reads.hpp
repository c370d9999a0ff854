#pragma once

#include "actors/core/mail/origin.hpp"
#include "schema/wire.hpp"

#include <chrono>
#include <compare>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace parley::core {

/// A line of the log of reads: a service has asked for what people wrote.
struct read_line {
  std::string service;
  std::string key;                ///< Empty if the service came without an API key.
  conversation_id conversation{}; ///< What it reads ...
  std::string user{};             ///< ... or for whom it acts ...
  uint64_t feed = 0;              ///< ... or from which feed it pulls.

  friend auto operator<=>(const read_line&, const read_line&) = default;
};

/// Returns the line for a request of a service, if the request needs one.
std::optional<read_line> read_in(const origin& who, const wire::client_body& x);

/// Writes each line once in limits::read_logged_every. Safe to share.
class logged_reads {
public:
  using time = std::chrono::microseconds;

  /// Queues a line for the disk, and returns false if it cannot. It is set before clients come.
  std::function<bool(const read_line&)> write = [](const read_line&) { return true; };

  /// Returns whether the log has the line, from now or from before.
  bool log(const read_line& x, time now);

private:
  std::mutex mutex_;
  std::map<read_line, time> logged_at_;
  time swept_at_{};
};

} // namespace parley::core
