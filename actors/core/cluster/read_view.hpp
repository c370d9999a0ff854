#pragma once

#include "schema/peer/raft_message.hpp"

#include <mutex>

namespace parley::core {

/// What a read of several shards needs to know of one replica (node_reader.hpp).
struct read_view {
  uint64_t term = 0;             ///< 0: there is no replica.
  bool leads = false;            ///< In this term.
  bool is_written = false;       ///< The store has every row that the replica has applied.
  raft::configuration servers{}; ///< Only of a leader.
};

/// The replica updates it before it sends anything, so it is never behind a vote or an
/// acknowledgement that another actor has seen. Safe to share.
class shared_read_view {
public:
  /// `led` has the servers of the group, and is null unless the replica leads.
  void set(uint64_t term, const raft::configuration* led, bool is_written) {
    std::lock_guard guard{mutex_};
    view_.term = term;
    view_.leads = led != nullptr;
    view_.is_written = is_written;
    if (led != nullptr)
      view_.servers = *led;
    else
      view_.servers.clear();
  }

  read_view get() const {
    std::lock_guard guard{mutex_};
    return view_;
  }

private:
  mutable std::mutex mutex_;
  read_view view_;
};

} // namespace parley::core
