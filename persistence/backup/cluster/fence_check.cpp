#include "persistence/backup/cluster/fence_check.hpp"

#include "persistence/objects/fence.hpp"
#include "schema/limits/backups.hpp"

#include <utility>

namespace parley {

status require_backup(backup_target& in) {
  std::vector<std::string> backups;
  auto listed = in.objects().store().list(std::string{backup_target::current}, backups);
  if (listed.ok() && backups.empty())
    return {ec::unknown_file, in.objects().target() + " has no backup"};
  return listed;
}

status confirm_unfenced(backup_target& in, const standing& self) {
  auto done = check_fence(in.objects(), self);
  return done.ok() ? require_backup(in) : done;
}

fence_check::fence_check(timekeeper clock) : clock_(std::move(clock)) {
  // nop
}

status fence_check::look(const watched_targets& where, const standing& self, bool leads) const {
  auto& name = where.checked_by(self);
  std::shared_ptr<backup_target> target;
  if (auto opened = name.empty() ? status{} : where.open(name, target); !target)
    return opened;
  return leads ? hold(where, *target, claim_in(name, self, where.note))
               : check_fence(target->objects(), self);
}

status fence_check::take_over(const watched_targets& where, const standing& self,
                              std::chrono::microseconds steady,
                              std::vector<std::string>& unreached) {
  waits_until_ = waits_until_.value_or(steady + limits::takeover_waits_for_target);
  auto source = where.note != nullptr ? where.note->target : "";
  for (auto& name : {source, where.scheduled != source ? where.scheduled : ""}) {
    std::shared_ptr<backup_target> target;
    auto done = name.empty() ? status{} : where.open(name, target);
    auto claim = claim_in(name, self, where.note);
    claim.is_taking_over = true;
    if (target)
      done = hold(where, *target, claim);
    if (done.code == ec::revoked)
      return done;
    if (!done.ok() && target && name == source && steady < *waits_until_)
      return {ec::retry, done.text};
    if (!done.ok())
      unreached.push_back(done.text);
  }
  return {};
}

/// A target that the node was only restored from may be gone, and is not created again.
status fence_check::hold(const watched_targets& where, backup_target& in,
                         const timeline_claim& claim) const {
  if (in.objects().target() != where.scheduled)
    if (auto found = require_backup(in); !found.ok())
      return found.code == ec::unknown_file ? status{} : found;
  return hold_timeline(in, claim, clock_);
}

} // namespace parley
