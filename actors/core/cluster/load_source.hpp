#pragma once

#include "actors/core/cluster/read_view.hpp"
#include "actors/core/mail/mail.hpp"
#include "schema/keys.hpp"

#include <algorithm>

namespace parley::core {

/// Where a node of a cluster sends a load.
enum class load_source : uint8_t {
  replica, ///< The rows are in the reader's own group, so only its leader may answer.
  store,   ///< This node has a current replica of all rows.
  fetcher, ///< Other nodes or leaders must be asked.
};

/// `own` is the view of the load's group. `is_current(group)` returns true if this node has a
/// current replica of the group.
template <class IsCurrent>
load_source source_of(const load& what, const shared_read_view& own, IsCurrent is_current) {
  auto group = [](const query& x) { return keys::group_of(x.range.from); };
  if (!what.queries.empty() && group(what.queries.front()) == what.group)
    return what.unconfirmed && own.leads_with_all_rows() ? load_source::store
                                                         : load_source::replica;
  return !what.latest && std::ranges::all_of(what.queries, is_current, group)
           ? load_source::store
           : load_source::fetcher;
}

} // namespace parley::core
