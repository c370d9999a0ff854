#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/presence.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// Counts the unread messages and mentions of active conversations from their rooms' rows.
class unread_counter {
public:
  /// Gets false if rows could not be read.
  using continuation = std::function<void(bool)>;

  unread_counter(inbox_state& state, inbox_io& io, presence& people)
      : state_(state), io_(io), people_(people) {
    // nop
  }

  /// Counts where something has changed, and learns the tenants that are not known. It reads this
  /// node's replicas, and the leaders where those lag. It skips absent shards.
  void count(std::vector<conversation_id> which, const continuation& then);

private:
  struct reading;

  void read(const std::vector<conversation_id>& which, bool from_leaders, const continuation& then);
  bool take(reading& x, bool from_leader);

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
};

} // namespace parley::core
