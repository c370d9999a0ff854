#pragma once

#include "schema/error.hpp"
#include "schema/ids.hpp"

namespace parley {

class store;

/// Notes in the webhooks of every shard that the store has come back from a backup made at `time`.
/// It will give out numbers of messages a second time, and their events need new ids
/// (schema/webhook.hpp).
status note_restore(store& rows, time_us time);

} // namespace parley
