#pragma once

#include "actors/core/inbox/inbox_state.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Lets an inbox wake without reading a row for each contact
/// (docs/decisions/0116-a-step-costs-what-it-changes.md).
///
/// One row is a snapshot of the **plain** contacts: those that are accepted and not blocked.
/// Another lists the **exceptions**: all other rows, and those that have changed since the
/// snapshot. Both are valid in one epoch of the shard, because release 0.5.0 changes contacts
/// without them.
class contact_index {
public:
  static bool is_plain(const record::contact& x) noexcept {
    return x.state == wire::contact_state::contact && !x.blocked;
  }

  static query query_of(user_id user);
  static void invalidate(user_id user, effect& to);

  /// Returns the sorted plain contacts that are no exceptions, or nothing if the rows are invalid.
  std::optional<std::vector<user_id>> load(const inbox_state& state, const std::vector<row>& found);

  /// Puts both rows. The ids must be sorted.
  void create(inbox_state& state, const std::vector<user_id>& plain,
              std::vector<user_id> exceptions, effect& to);

  /// Must come before these users' rows, because a crash may cut a large effect short.
  void add_exceptions(const inbox_state& state, const std::vector<user_id>& users, effect& to);

  bool exists() const noexcept {
    return stamp_ != 0;
  }

  const std::vector<user_id>& exceptions() const noexcept {
    return exceptions_;
  }

private:
  void put(const inbox_state& state, uint64_t number, const std::vector<user_id>& users,
           effect& to) const;

  uint64_t stamp_ = 0;
  std::vector<user_id> exceptions_; ///< Sorted.
};

} // namespace parley::core
