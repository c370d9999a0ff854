#pragma once

#include "actors/core/timeline/visibility.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <vector>

namespace parley::core {

/// The messages that somebody may read, in the form of stays, so visibility.hpp works on it. By
/// default it has none.
struct history_view {
  seq_t joined = no_stay.first;
  seq_t left = no_stay.last;
  std::vector<record::stay> earlier{};

  static history_view of_all() {
    return {1, 0};
  }

  /// Returns the stays of a member. A current member also gets everything from `shared_from` on,
  /// unless that is 0.
  template <class Row>
  static history_view of_member(const Row& x, seq_t shared_from) {
    history_view result{x.joined, x.left, x.earlier};
    if (shared_from == 0 || x.left != 0)
      return result;
    result.joined = std::min(x.joined, shared_from);
    auto& before = result.earlier;
    for (; !before.empty() && before.back().last >= shared_from; before.pop_back())
      result.joined = std::min(result.joined, before.back().first);
    return result;
  }
};

} // namespace parley::core
