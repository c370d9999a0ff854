#pragma once

#include "schema/peer/raft_message.hpp"

#include <atomic>
#include <mutex>

namespace parley::core {

/// What a read of several shards needs to know of one replica (node_reader.hpp).
struct read_view {
  uint64_t term = 0;             ///< 0: there is no replica.
  bool leads = false;            ///< In this term, and its servers are not changing.
  bool is_written = false;       ///< The store has every row that the replica has applied.
  raft::configuration servers{}; ///< Only of a leader.
};

/// The replica updates it before it hands a term, a configuration or rows to the journal, and so
/// before any vote or acknowledgement that follows from them. One thread writes, and any may read.
class shared_read_view {
public:
  /// `led` has the servers of the group. It is null unless the replica leads, and must be null in
  /// between when they change. Each message in a cluster comes by here, so this seldom locks.
  void set(uint64_t term, const raft::configuration* led, bool is_written) {
    auto state = term << flag_bits | (led != nullptr ? leads : 0);
    if (led != nullptr && (state_.load(std::memory_order_relaxed) & ~written) != state)
      set_servers(term, *led);
    state_ = state | (is_written ? written : 0);
  }

  /// Returns the term in which the replica leads, or 0.
  uint64_t led_term() const noexcept {
    auto state = state_.load();
    return (state & leads) != 0 ? state >> flag_bits : 0;
  }

  /// Returns true if the replica leads, and the store has every row that it has applied.
  bool leads_with_all_rows() const noexcept {
    return (state_.load() & (leads | written)) == (leads | written);
  }

  read_view get() const {
    auto state = state_.load();
    read_view result{state >> flag_bits, false, (state & written) != 0};
    if ((state & leads) == 0)
      return result;
    std::lock_guard guard{mutex_};
    result.leads = term_of_servers_ == result.term;
    result.servers = servers_;
    return result;
  }

private:
  static constexpr uint64_t leads = 1;
  static constexpr uint64_t written = 2;
  static constexpr unsigned flag_bits = 2;

  [[gnu::noinline]] void set_servers(uint64_t term, const raft::configuration& x) {
    std::lock_guard guard{mutex_};
    term_of_servers_ = term;
    servers_ = x;
  }

  std::atomic<uint64_t> state_{0}; ///< The term, and the flags below it.
  mutable std::mutex mutex_;
  uint64_t term_of_servers_ = 0;
  raft::configuration servers_;
};

} // namespace parley::core
