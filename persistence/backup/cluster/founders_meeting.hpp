#pragma once

#include "persistence/objects/object_store.hpp"
#include "persistence/objects/timekeeper.hpp"
#include "schema/incarnation.hpp"

#include <functional>
#include <map>
#include <optional>

// Restored founders have no Raft group before they have the same data. So they count each other,
// and agree on their restore point, through the target. The names are:
//
//   takeovers/MEETING.nNODE-TIME   a founder has loaded its shards, and waits
//   takeovers/MEETING.v...         a vote on the restore point; see agreement.hpp

namespace parley {

/// The nodes that a takeover starts.
struct founders {
  std::string cluster{}; ///< Identifies them: it derives from their key and their addresses.
  node_id self{};
  size_t count = 1;

  /// Is called while this founder waits. Returns the incarnation of the others if they already
  /// run, and one that was not restored otherwise.
  std::function<incarnation()> ask_peers = [] { return incarnation{}; };
};

class founders_meeting {
public:
  /// Founders meet only if they give the same `subject`.
  founders_meeting(object_store& in, founders who, const std::string& subject,
                   const timekeeper& clock);

  /// Waits until a majority of the founders is waiting, or has moved on. Sets `running` if they
  /// already run. An error of `may_wait` ends the wait.
  status await_majority(incarnation& running, const std::function<status()>& may_wait);

  status list_votes(std::vector<std::string>& out) const;

  /// Replaces `moment` by the one that all founders get.
  status agree_on(time_us& moment) const;

private:
  status look_for_others(bool& has_majority);

  object_store& in_;
  founders who_;
  std::string prefix_;
  const timekeeper& clock_;
  std::string announced_;                        ///< This founder's object.
  std::optional<std::vector<std::string>> seen_; ///< The last listing.
  std::map<std::string, time_us> heard_at_;      ///< By node.
};

} // namespace parley
