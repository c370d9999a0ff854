#pragma once

#include "persistence/backup/cluster/cluster_restore.hpp"
#include "schema/webhook.hpp"

// A restore to an earlier moment also undoes the revocations and erasures since. The target still
// has the later state, so the two can be compared.

namespace parley {

/// Adds the rollbacks by which a restore of `chosen` abandons later states of its target. With
/// `is_late`, a timeline that began at the same moment is the restore's own.
void add_rollbacks(const stored_backup& chosen, bool names_time, bool is_late,
                   std::vector<rollback>& out);

/// Adds the rollbacks by which the takeover of an undecided restore has abandoned later states.
/// The takeover must have recorded its timeline.
status add_takeover_rollbacks(backup_target& in, const incarnation& self,
                              std::vector<rollback>& out);

/// If the newest timeline is one by which `self` has undone a takeover, passes the rollbacks to
/// `request`. Once that has succeeded, an empty object `reviews/NUMBER` prevents a repetition.
status request_review_of_undo(backup_target& in, const incarnation& self,
                              const std::function<status(const std::vector<rollback>&)>& request);

/// Returns true if the review has all that a target can show of the rollback.
bool covers(const access_review& review, const rollback& x);

/// Lists what the rollbacks have undone. What cannot be read becomes a gap, and stops no restore.
access_review review_access(backup_target& in, const std::vector<rollback>& rollbacks,
                            const restore_progress& progress);

/// Returns true if the finding is an access that a command can revoke again.
bool can_revoke(const review_finding& x);

/// Returns true for a deletion or an erasure, which only `--repeat-erasures` repeats.
bool is_erasure(const review_finding& x);

/// Returns the `hash` of a webhook's finding, which covers its URL and its secret.
std::string hash_of_receiver(const webhook& x);

/// Returns the user as operators write it: by the app's id if the name is derived.
const std::string& shown_user_of(const review_finding& x);

/// Returns the word for the kind of a finding, such as "api-key".
std::string_view word_of(review_finding::kind x);

/// Returns a finding as in "api-key shop/leaked".
std::string in_words(const review_finding& x);

} // namespace parley
