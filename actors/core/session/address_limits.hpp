#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "schema/limits/connections.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace parley::core {

/// Where clients come from: how many connections each address has, and what it tried.
/// An address of IPv4 counts for itself, one of IPv6 with all of its network of 64 bits,
/// for whoever has one has them all (RFC 4291, 2.5.4). Safe to share.
class address_limits {
public:
  using time = std::chrono::microseconds;

  struct rules {
    size_t connections = limits::connections_per_address; ///< At a time.
    bool loopback = false; ///< Whether this machine is bounded like others.
  };

  struct place {
    size_t connections = 0;               ///< Guarded by `address_limits`.
    bool bounded = false;                 ///< Or it may do what it likes.
    rate_limit passwords;                 ///< Wrong ones.
    rate_limit registrations;             ///< New accounts.
    rate_limit told;                      ///< Refusals in the audit log.
    std::atomic<bool> drops_lines{false}; ///< The audit log has the marker of the current gap.
  };

  /// An address, and what came from there. Stays where it is while a connection of it
  /// is open.
  using entry = std::pair<const std::string, place>;

  /// Before the first connection.
  void rule(const rules& x) {
    rules_ = x;
  }

  /// A connection came; nothing if its address has too many. A proxy may have any number: its
  /// clients come one by one.
  entry* come(std::string_view address, time now, bool is_proxy = false);

  /// It is gone. What it tried is remembered for as long as it counts.
  void leave(entry& who, time now);

  /// Addresses that are remembered.
  size_t size() const;

private:
  void forget_who_is_gone(time now);

  rules rules_;
  mutable std::mutex mutex_;
  std::unordered_map<std::string, place> places_;
  size_t sweep_at_ = limits::visitors_remembered;
};

/// What an address counts as. What is none counts for itself.
std::string network_of(std::string_view address);

/// Takes a result of network_of().
bool is_loopback_network(std::string_view network);

} // namespace parley::core
