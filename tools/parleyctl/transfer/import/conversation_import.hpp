#pragma once

#include "tools/parleyctl/transfer/import/import_plan.hpp"
#include "tools/parleyctl/transfer/node_session.hpp"
#include "tools/parleyctl/transfer/shared_progress.hpp"

#include <array>
#include <mutex>

namespace parley::ctl::transfer {

/// The imports of all conversations share these.
struct import_commons {
  const import_plan& plan;
  shared_progress& progress; ///< Counts lines.

  /// By the hash of a name. A user's uploads take turns, for the node drops unfinished ones beyond
  /// limits::uploads_per_user.
  std::array<std::mutex, 256> uploads{};
};

/// Reads the lines of a conversation again, and sends what the node lacks. Throws command_failed.
void import_conversation(node_session& node, import_commons& all, const planned_conversation& x);

} // namespace parley::ctl::transfer
