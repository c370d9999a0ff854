#pragma once

#include "actors/core/room/room_state.hpp"

#include <functional>
#include <map>
#include <vector>

namespace parley::core {

/// Rows that a room has asked for, and what follows when they come.
class lookups {
public:
  using continuation = std::function<void(const rows&)>;

  explicit lookups(room_state& room) : room_(room) {
    // nop
  }

  /// Without them the request at the front of the room cannot be decided: all others wait. They are
  /// read `unconfirmed`, so an answer from them must go through the room's log.
  void load(std::vector<query> queries, continuation then);

  /// As `load`, for rows of other shards. If that fails, `then` gets the code, and the
  /// room goes on.
  void load_elsewhere(std::vector<query> queries, continuation then, bool latest = true);

  /// As `look_up`, for rows of other shards, which may be a moment old unless `latest` is set.
  /// Those of a shard that does not answer are left out. If the read fails, `then` gets the code.
  void look_elsewhere(std::vector<query> queries, continuation then, bool latest = false);

  bool may_fail(const rows& x) const noexcept {
    auto at = waiting_.find(x.token);
    return at != waiting_.end() && at->second.may_fail;
  }

  /// For a request that is answered from them, while the room goes on.
  void load_for(const waiting_request& x, std::vector<query> queries, continuation then);

  /// For the room itself.
  void look_up(std::vector<query> queries, continuation then);

  /// As `look_up`, but `unconfirmed`: for rows that a send may wait for.
  void look_ahead(std::vector<query> queries, continuation then);

  /// False for rows that nobody waits for any more.
  bool take(const rows& found);

  /// Refuses those who wait for an answer.
  void fail(ec code);

  /// Whether the request at the front waits for rows.
  bool hold_up() const noexcept {
    return loading_ != 0;
  }

  size_t size() const noexcept {
    return waiting_.size();
  }

private:
  struct pending {
    continuation then;
    origin_ptr from; ///< Who is answered from the rows, if anybody.
    uint64_t request = 0;
    bool holds_up = false;
    bool may_fail = false;
  };

  void ask(std::vector<query> queries, pending x);

  room_state& room_;
  uint64_t tokens_ = 0;
  size_t loading_ = 0;
  std::map<uint64_t, pending> waiting_; ///< By token.
};

} // namespace parley::core
