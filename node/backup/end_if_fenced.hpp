#pragma once

#include "actors/end_process.hpp"
#include "persistence/secrets.hpp"
#include "schema/error.hpp"

#include <filesystem>

namespace parley {

/// This file records that the node has seen its fence. It has the name of the backup target, if
/// any, because a node of a cluster starts without its settings.
inline std::filesystem::path fence_marker_in(const std::filesystem::path& data_dir) {
  return data_dir / "fenced";
}

/// Ends the process if a check of a target or a bucket has found its fence.
inline void end_if_fenced(const status& x, const std::filesystem::path& data_dir,
                          const std::string& target) {
  if (x.code != ec::revoked)
    return;
  (void)replace_private(fence_marker_in(data_dir), target); // It ends on a full disk, too.
  end_process("event=fenced text={}", x.text);
}

} // namespace parley
