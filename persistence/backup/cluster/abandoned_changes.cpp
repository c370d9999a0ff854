#include "persistence/backup/cluster/abandoned_changes.hpp"

#include "schema/text/utc.hpp"

#include <algorithm>

namespace parley {

namespace {

/// The changes of one incarnation that a state contains.
struct lineage_step {
  uint64_t id = 0;
  time_us from = 0;
  time_us until = 0;
};

/// Returns the author of a state and its ancestors, newest first. An incarnation may lack a record,
/// but a manifest names its author's parent.
std::vector<lineage_step> lineage_of(const backup_manifest& x, const std::vector<timeline>& all) {
  std::vector<lineage_step> result;
  auto until = x.time;
  for (auto id = x.incarnation.id; std::ranges::count(result, id, &lineage_step::id) == 0;) {
    timeline_record start;
    if (auto at = std::ranges::find(all, id, &timeline::id); at != all.end() && at->state.ok())
      start = at->record;
    else if (result.empty())
      start = {.parent = x.incarnation.parent, .moment = x.incarnation.restored_from};
    auto has_parent = id != incarnation::original && start.moment != 0;
    result.push_back(
      {id, has_parent ? std::clamp(start.began, std::min(start.moment, until), until) : 0, until});
    if (!has_parent)
      break;
    id = start.parent;
    until = start.moment;
  }
  return result;
}

} // namespace

std::vector<std::string> describe_abandoned(const backup_manifest& kept,
                                            const backup_manifest& later,
                                            const std::vector<timeline>& timelines) {
  auto own = lineage_of(kept, timelines);
  std::vector<std::string> result;
  for (auto [id, from, until] : lineage_of(later, timelines)) {
    auto shared = std::ranges::find(own, id, &lineage_step::id);
    if (shared != own.end() || from == 0)
      from = shared != own.end() ? shared->until : kept.time;
    if (shared == own.end() ? from <= until : from < until)
      result.push_back("the restore abandons the changes in the timeline of "
                       + name_of_incarnation(id) + " from " + in_utc(from) + " to "
                       + in_utc(until));
    if (shared != own.end())
      break;
  }
  return result;
}

std::vector<std::string> describe_abandoned(const stored_backup& kept, const stored_backup& later) {
  std::vector<timeline> timelines;
  uint64_t unused = 0;
  (void)read_timelines(*kept.target, timelines, unused);
  return describe_abandoned(kept.manifest, later.manifest, timelines);
}

} // namespace parley
