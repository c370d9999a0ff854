#pragma once

#include "schema/cluster_settings.hpp"
#include "tools/parleyctl/rescue/findings.hpp"
#include "tools/parleyctl/rescue/typed_rows.hpp"

namespace parley::ctl::rescue {

// Makes shards that end at different moments fit together (docs/decisions/0087-rescue.md).
//
// A conversation decides, and the rows of its users follow. But a right that any shard knows to be
// taken away stays so: a departure, a block, a closed account, a banned file. Messages are never
// rewritten here. Orders in the outbox have the rooms do that after the first start.

struct mending {
  typed_rows& rows;
  findings& found;
  time_us now = 0;

  /// Brings a file to the new deployment, and returns false if it is lost.
  std::function<bool(shard_id, const file_ref&)> take_file;

  /// Returns the name of a user who still has lists. It is empty once closing has erased those.
  std::string name_of(user_id user) const;

  /// Has a conversation recall messages in the name of the operators.
  void order_wipe(conversation_id in, record::wipe what) const;
};

/// Takes the steps below in their order. Each relies on those before it.
void mend(const mending& x);

void mend_tenants(const mending& x);
void mend_accounts(const mending& x);
void mend_contacts(const mending& x);
void mend_lists(const mending& x);
void mend_positions(const mending& x);
void mend_files(const mending& x);
void mend_push_tokens(const mending& x);

/// Returns the newest of the shards' copies of the settings.
cluster_settings newest_settings(const typed_rows& rows);

} // namespace parley::ctl::rescue
