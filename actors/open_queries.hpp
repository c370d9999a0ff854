#pragma once

#include "actors/contracts.hpp"

#include <mutex>
#include <unordered_map>
#include <utility>

namespace parley {

/// Admin queries that wait for what a room or an inbox says, by ticket: commands travel as mail,
/// which holds no handles. Safe to share.
class open_queries {
public:
  /// A ticket for a command; it names `self`, so that the outcome finds this node.
  uint64_t wait(admin_query_actor who, node_id self) {
    std::lock_guard guard{mutex_};
    auto ticket = self.value << 48 | ++tickets_;
    waiting_.emplace(ticket, std::move(who));
    return ticket;
  }

  /// Who waits for it, once; nobody if the admin query has given up.
  admin_query_actor take(uint64_t ticket) {
    std::lock_guard guard{mutex_};
    auto found = waiting_.extract(ticket);
    return found.empty() ? admin_query_actor{} : std::move(found.mapped());
  }

private:
  std::mutex mutex_;
  std::unordered_map<uint64_t, admin_query_actor> waiting_;
  uint64_t tickets_ = 0;
};

} // namespace parley
