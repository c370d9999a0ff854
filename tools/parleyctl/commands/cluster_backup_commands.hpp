#pragma once

#include "tools/parleyctl/commands/backup_words.hpp"
#include "tools/parleyctl/options.hpp"

// The `backup` commands for backups of a whole cluster. Each returns the exit status, or throws
// command_failed. With a target, `list`, `verify` and `restore` need no node.

namespace parley::ctl {

/// Returns true unless the words name a directory with the backups of one node.
bool names_cluster_backups(const backup_words& words);

int create_cluster_backup(const options& how, const backup_words& words);
int schedule_cluster_backups(const options& how, const backup_words& words);
int list_cluster_backups(const options& how, const backup_words& words);
int verify_cluster_backup(const options& how, const backup_words& words);
int restore_cluster_backup(const options& how, const backup_words& words);
int cancel_backups(const options& how);
int review_restore(const options& how, const backup_words& words);
int take_over(const options& how, const backup_words& words);

/// Tells an operator who has not said what a restore is how to choose.
void advise_on(restore_as choice);

} // namespace parley::ctl
