#pragma once

#include "schema/fact.hpp"
#include "schema/record.hpp"

#include <array>
#include <compare>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

namespace parley::core {

/// By record::job_kind, as operators and metrics name them.
inline constexpr auto job_names = std::to_array<std::string_view>(
  {"delete_conversation", "delete_user", "delete_tenant", "suspend_tenant", "close_account",
   "erase", "purge", "wipe", "order_wipes", "sum_usage", "count_usage", "delete_usage",
   "index_shard", "index_room", "upgrade_room", "expire_audit", "index_search"});

static_assert(job_names.size() == static_cast<size_t>(record::job_kind::index_search) + 1);

struct job_id {
  record::job_kind kind;
  user_id owner;       ///< Also stands for a conversation or a keeper.
  uint64_t number = 0; ///< Tells apart an owner's jobs of one kind.

  friend auto operator<=>(const job_id&, const job_id&) = default; // NOLINT
};

struct job_status {
  std::string of; ///< The owner, as operators name it.
  std::string tenant;
  record::job cursor;
  std::string waits_for{};
  bool is_expected = false; ///< The wait may rightly last for months, so the job has not stalled.
};

/// The jobs of the shards that this node leads, for `parleyctl jobs` and the metrics. Any thread
/// may call.
class job_board {
public:
  struct totals {
    uint64_t running = 0;
    uint64_t finished = 0;
    time_us stalled_for = 0; ///< The longest time for which one of them has made no progress.
  };

  void report(const job_id& id, job_status status, time_us now);

  /// Keeps a job listed that is blocked in a read or a write.
  void refresh(const job_id& id, time_us now);

  void remove(const job_id& id, bool has_finished);

  /// Removes the jobs of a shard that this node no longer leads.
  void remove(shard_id shard);

  /// Returns them by record::job_kind.
  std::array<totals, job_names.size()> sum(time_us now) const;

  /// Returns the fact `jobs`, oldest first.
  facts describe(time_us now) const;

private:
  struct entry {
    job_status status;
    time_us reported = 0;
  };

  void drop_unreported(time_us now) const;

  mutable std::mutex mutex_;
  mutable std::map<job_id, entry> jobs_;
  std::array<uint64_t, job_names.size()> finished_{};
};

} // namespace parley::core
