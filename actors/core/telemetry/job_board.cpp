#include "actors/core/telemetry/job_board.hpp"

#include "schema/identity.hpp"
#include "schema/limits/jobs.hpp"

#include <algorithm>

namespace parley::core {

namespace {

std::chrono::microseconds time_since(time_us then, time_us now) {
  return std::chrono::microseconds{std::max<time_us>(now - then, 0)};
}

} // namespace

void job_board::report(const job_id& id, job_status status, time_us now) {
  std::lock_guard guard{mutex_};
  if (id.kind == record::job_kind::purge) // Only its subject's own job knows the names.
    if (auto own = jobs_.find({record::job_kind::erase, id.owner}); own != jobs_.end()) {
      status.of = own->second.status.of;
      status.tenant = own->second.status.tenant;
    }
  jobs_.insert_or_assign(id, entry{std::move(status), now});
}

void job_board::refresh(const job_id& id, time_us now) {
  std::lock_guard guard{mutex_};
  if (auto at = jobs_.find(id); at != jobs_.end())
    at->second.reported = now;
}

void job_board::remove(const job_id& id, bool has_finished) {
  std::lock_guard guard{mutex_};
  jobs_.erase(id);
  finished_.at(static_cast<size_t>(id.kind)) += has_finished ? 1 : 0;
}

void job_board::remove(shard_id shard) {
  std::lock_guard guard{mutex_};
  std::erase_if(jobs_, [shard](const auto& x) { return shard_of(x.first.owner) == shard; });
}

/// The owner of such a job was deleted, or failed and was not woken again.
void job_board::drop_unreported(time_us now) const {
  std::erase_if(jobs_, [now](const auto& x) {
    return time_since(x.second.reported, now) > limits::job_listed_for;
  });
}

std::array<job_board::totals, job_names.size()> job_board::sum(time_us now) const {
  std::lock_guard guard{mutex_};
  drop_unreported(now);
  std::array<totals, job_names.size()> result;
  for (size_t i = 0; i < result.size(); ++i)
    result[i].finished = finished_[i];
  for (auto& [id, x] : jobs_) {
    auto& of_kind = result.at(static_cast<size_t>(id.kind));
    ++of_kind.running;
    if (!x.status.is_expected)
      of_kind.stalled_for = std::max(of_kind.stalled_for, now - x.status.cursor.progressed);
  }
  return result;
}

facts job_board::describe(time_us now) const {
  std::lock_guard guard{mutex_};
  drop_unreported(now);
  std::multimap<time_us, const std::pair<const job_id, entry>*> oldest;
  for (auto& x : jobs_) {
    oldest.emplace(x.second.status.cursor.begun, &x);
    if (oldest.size() > limits::jobs_listed)
      oldest.erase(std::prev(oldest.end()));
  }
  facts rows;
  for (auto& [begun, job] : oldest) {
    auto& x = job->second.status;
    rows.push_back({"job",
                    job_names.at(static_cast<size_t>(job->first.kind)),
                    {{"of", x.of},
                     {"tenant", x.tenant},
                     {"age", time_since(begun, now)},
                     {"step", x.cursor.step},
                     {"done", x.cursor.done},
                     {"idle", time_since(x.cursor.progressed, now)},
                     {"waits-for", x.waits_for}}});
  }
  return {{"jobs", fact::list{jobs_.size()}, std::move(rows)}};
}

} // namespace parley::core
