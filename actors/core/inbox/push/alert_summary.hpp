#pragma once

#include "actors/core/inbox/inbox_state.hpp"

#include <vector>

namespace parley::core {

/// The totals of an alert_book. For an indexed list they are stored in a view of the index, so that
/// an inbox wakes without reading all entries
/// (docs/decisions/0116-a-step-costs-what-it-changes.md).
struct alert_summary {
  uint64_t badge = 0;       ///< The sum of the shares.
  uint64_t shown = 0;       ///< Conversations with a notification.
  uint64_t reviews_all = 0; ///< 1 until all entries are marked for a review.

  /// The shard's epoch in which the totals are valid. Release 0.5.0 changes entries without them,
  /// and may have led the shard in another epoch.
  uint64_t epoch = 0;

  uint64_t thread_badge = 0; ///< The sum of the thread shares.

  static query query_of(user_id user);
  static alert_summary in(const std::vector<row>& found);

  /// Puts the rows that differ from `before`.
  void put(user_id user, const alert_summary& before, effect& to) const;

  friend bool operator==(const alert_summary&, const alert_summary&) = default;
};

} // namespace parley::core
