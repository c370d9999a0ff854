#pragma once

#include "actors/core/webhooks/dispatcher_io.hpp"
#include "actors/core/webhooks/event_context.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// The rows that were read for the events of several conversations and people.
struct event_rows {
  /// For each of them the rows of its queries (event_reader.hpp); none if its shard has failed.
  std::vector<std::vector<std::vector<row>>> found;
  event_context context;
  bool is_whole = true; ///< No shard has failed.
};

/// Reads the rows with one load for each shard, and then their context. If that cannot be read,
/// nothing is found: receivers rely on it.
void read_event_rows(dispatcher_io& io, const webhook& hook,
                     const std::vector<events_wait>& waiting,
                     std::function<void(event_rows&)> then);

} // namespace parley::core
