#pragma once

#include "actors/core/mail/webhook_mail.hpp"
#include "actors/core/webhooks/event_batch.hpp"
#include "actors/core/webhooks/event_context.hpp"
#include "schema/peer/shard_read.hpp"

#include <span>
#include <vector>

// From what waits to rows, and from rows to events.

namespace parley::core {

/// How far events that wait have come into a batch, or past the filters.
struct events_taken {
  webhook_place place;   ///< Of a conversation: what comes next.
  std::vector<row> rows; ///< Of a person: those that were taken.
  uint64_t lost = 0;     ///< Messages that were deleted before their turn.
  bool more = false;     ///< Not all were taken.
};

/// About how many there are.
size_t count_of(const events_wait& x);

/// Adds what has to be read: one query at least, unless count_of() is 0.
void add_queries(const events_wait& x, std::vector<query>& out);

/// Puts those that the webhook wants into the batch, in their order, as long as they fit. `found`
/// has the rows of those queries.
events_taken take_events(const webhook& hook, const event_context& context, const events_wait& x,
                         std::span<const std::vector<row>> found, event_batch& out);

} // namespace parley::core
