#pragma once

#include "actors/core/room/cached_rows.hpp"
#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/client_ids.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <map>
#include <optional>
#include <utility>

namespace parley::core {

/// Results of requests that have a name: any number, unlike the counters of client_ids. Each is a
/// row of the day on which it was stored. The rows of today and yesterday are looked at, so a name
/// holds for a day at least, however much is sent in between; older ones go with a compaction.
/// The last one of a device also stands where those of others are counted: an inbox finds there
/// what its user wrote last.
class named_results {
public:
  named_results(room_state& room, room_log& log, lookups& reads);

  /// Reads what may have come of all of these.
  void look_up(const requests& x);

  /// Whether it is known what came of the request with this name; reads it if not.
  bool know(user_id user, uint64_t name);

  client_ids::finding check(user_id user, uint64_t name, uint64_t digest);

  void add(const origin& from, record::client_id result);

  /// Of a live room, which stores nothing: known as long as the room is awake.
  void add_live(user_id user, const record::client_id& result);

  /// Where the message with this name is; 0 if it is not in memory.
  seq_t find(uint64_t name) const;

  /// So that `change` may take what is not to be remembered.
  template <class F>
  void for_each(F change) {
    for (auto& [which, x] : results_)
      if (x.is)
        change(*x.is);
  }

private:
  using which = std::pair<user_id, uint64_t>;

  struct result {
    std::optional<record::client_id> is; ///< Nothing came of it yet.
  };

  bool reads_rows() const noexcept;
  bool has_all_of(user_id user) const noexcept;
  void scan(user_id user);
  void evict();
  void add_queries(const which& x, std::vector<query>& out) const;
  void learn(const std::vector<which>& asked, const rows& found);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  std::map<which, cached<result>> results_;
  user_id complete_for_; ///< `results_` has all of this user's that count on `scanned_day_`.
  day_t scanned_day_ = 0;
  bool has_evicted_ = false; ///< Since the last scan began.
};

} // namespace parley::core
