#include "node/backup/backup_schedule.hpp"

#include "schema/limits/backups.hpp"

#include <algorithm>

namespace parley {

std::optional<admin::cluster_backup> due_backup_job(const operations& x, time_us now) {
  using verb = admin::cluster_backup::verb;
  if (x.schedule.target.empty())
    return std::nullopt;
  // A time far in the future comes from a wrong clock, and must not hold backups up.
  auto has_passed = [now](time_us since, std::chrono::microseconds pause) {
    return since == 0 || std::abs(now - since) >= pause.count();
  };
  time_us last = 0;
  for (auto& made : x.backups)
    if (made.target == x.schedule.target && !made.extra)
      last = made.time;
  std::chrono::seconds every{x.schedule.every};
  if (has_passed(last, every)
      && has_passed(x.backup_failure.time,
                    std::min<std::chrono::seconds>(every, limits::backup_again_after)))
    return admin::cluster_backup{verb::create, x.schedule};
  if (last != 0 && has_passed(x.verified, limits::verify_every)
      && has_passed(x.verify_failure.time, limits::verify_again_after))
    return admin::cluster_backup{verb::verify, x.schedule};
  return std::nullopt;
}

bool is_extra_backup_due(const operations& x, time_us since, time_us now) {
  auto failed = x.backup_failure.time;
  return since != 0
         && (failed < since
             || std::chrono::microseconds{std::abs(now - failed)} >= limits::backup_again_after);
}

time_us newest_backup_in(const operations& x) {
  return x.backups.empty() ? 0 : x.backups.back().time;
}

} // namespace parley
