#pragma once

#include "persistence/store.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/incarnation.hpp"

// The changes that a restore makes in the data of a backup, be that of a cluster or of one node.

namespace parley {

struct restore_facts {
  restore_as choice = restore_as::undecided;
  time_us time = 0;   ///< The time of the backup.
  time_us until = 0;  ///< No row of the backup has a later time.
  bool pauses = true; ///< A restore that is no copy switches off what would reach out.
};

/// Refuses any restore of a copy's backup but another copy, which can replace no deployment.
status check_restore_choice(const incarnation& maker, restore_as choice);

/// Returns the settings of the new incarnation. Every founder computes the same.
///
/// A copy loses the webhooks, the before-send hook, the push apps and the schedule of backups, with
/// their secrets. Any other restore pauses them, except the hook, until it has taken over.
cluster_settings settings_after_restore(cluster_settings before, const restore_facts& x);

/// Adds the change that lets `token` log in as the service, if `rows` have that account. Founders
/// add their token outside of the log, so shipped changes may lack it.
status add_service_token(const row_view& rows, const std::string& token, effect& out);

/// Adds the change that ends all tokens of the service account, if `rows` have that.
status end_service_tokens(const row_view& rows, effect& out);

} // namespace parley
