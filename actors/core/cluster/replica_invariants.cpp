// What is true of a replica between two steps. Only tests check it.

#include "actors/core/cluster/replica.hpp"
#include "schema/assertion.hpp"

namespace parley::core {

void replica::check_invariants() const {
  auto leads = role_.kind == raft::role_kind::leader;
  PARLEY_ASSERT(leads == (role_.leader == options_.group.self));
  PARLEY_ASSERT(!leads || (group_ && !copy_));
  PARLEY_ASSERT(leads || !hold_);
  PARLEY_ASSERT(!copy_ || copy_->for_group == group_.has_value());
  PARLEY_ASSERT(!group_ || copy_ || group_->commit_index() <= group_->last_index());
  PARLEY_ASSERT(group_ || (proposed_.empty() && asking_.empty() && confirming_.empty()));
  for (auto& x : pending_)
    PARLEY_ASSERT(x.epoch == role_.term && (leads || (x.effects.empty() && x.writers.empty())));
  for (auto& [token, x] : proposed_)
    PARLEY_ASSERT(token <= tokens_ && x.epoch == role_.term);

  // The journal answers in order, and a read waits for the writes before it.
  auto append = appends_ - writing_.size();
  for (auto& x : writing_) {
    PARLEY_ASSERT(x.append == append + 1);
    append = x.append;
  }
  append = 0;
  for (auto& [after, tickets] : readable_) {
    PARLEY_ASSERT(append <= after && after <= appends_);
    append = after;
  }
}

} // namespace parley::core
