#pragma once

#include "node/backup/median_clock.hpp"
#include "schema/admin.hpp"

#include <functional>
#include <map>

namespace parley {

/// Puts a step to these nodes, or to all if there are none, and waits for their answers.
using step_asker =
  std::function<admin::node_answers(const std::vector<node_id>&, const admin::backup_step&)>;

using node_parts = std::map<node_id, admin::backup_part>;

/// Collects the answers of the nodes, and returns the first refusal. If all nodes are asked, silent
/// ones are passed over, for they may lead nothing, and the answers adjust `clock`.
status ask_round(const step_asker& ask, const std::vector<node_id>& nodes,
                 const admin::backup_step& step, median_clock& clock, node_parts& out);

/// Returns `retry` unless each shard is in exactly one part.
status check_cover(const node_parts& all, const std::string& otherwise);

} // namespace parley
