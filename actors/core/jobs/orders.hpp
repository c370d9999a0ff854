#pragma once

#include "schema/record.hpp"

#include <span>
#include <vector>

// The outbox rows that erase data, and whose data they are about.

namespace parley::core {

/// The order to erase all that a user has written since then.
record::wipe all_words_of(user_id user, time_us since);

/// The same for all time, and for the user's name.
record::wipe all_traces_of(user_id user);

/// Returns the rows that order a wipe in these conversations.
std::vector<record::outbox> wipes_in(const std::vector<conversation_id>& all,
                                     const record::wipe& what);

/// Returns a row that repeats an order until the addressee confirms it.
record::outbox order_for(user_id to, record::job_order::verb what, std::string_view tenant = {});

/// Returns the ids of the keepers of all shards.
std::vector<user_id> all_shard_keepers();

/// Returns true for a row that only wakes its own owner, until a job has finished.
bool is_reminder(const record::outbox& x);

/// Returns true if a purge must wait for the row.
bool is_erasure(const record::outbox& x);

/// Returns true if the row of an erasure may be about this user's data.
bool may_be_about(const record::outbox& x, user_id user);

} // namespace parley::core
