#pragma once

#include "actors/core/shard/sweep_pager.hpp"

#include <vector>

namespace parley::core {

/// Finds the users of one shard who still have the row of a contact request that ended long ago. It
/// has a name, perhaps of a deleted account. Their inboxes are woken, and forget it
/// (core/inbox/people/contact_book.hpp). Goes through all contacts, a page at a time, once in
/// limits::contact_sweep_every.
class contact_sweep {
public:
  explicit contact_sweep(shard_id shard);

  /// This node leads the shard from now on, or does not.
  void lead(moment now);

  void rest() {
    pager_.rest();
  }

  /// Reads the next page, if it is time.
  void tick(moment now, actions& out) {
    pager_.tick(now, out);
  }

  /// Those of a page who are to be woken.
  std::vector<user_id> answered(const rows& found, moment now);

  /// Whether this answers the sweep.
  static bool asked(uint64_t token) noexcept {
    return token >= first_token;
  }

  std::chrono::microseconds next_deadline() const noexcept {
    return pager_.next_deadline();
  }

private:
  /// Beyond those of the retention sweep.
  static constexpr uint64_t first_token = uint64_t{3} << 62;

  sweep_pager pager_;
};

} // namespace parley::core
