#pragma once

#include "actors/end_process.hpp"
#include "persistence/open_file.hpp"
#include "persistence/secrets.hpp"
#include "schema/error.hpp"

#include <filesystem>
#include <fstream>

namespace parley {

/// This file records that the node has seen its fence. Its one line is the name of the backup
/// target, if any, because a node of a cluster starts without its settings. It is empty if the disk
/// was full.
inline std::filesystem::path fence_marker_in(const std::filesystem::path& data_dir) {
  return data_dir / "fenced";
}

/// Ends the process if a check of a target or a bucket has found its fence.
inline void end_if_fenced(const status& x, const std::filesystem::path& data_dir,
                          const std::string& target) {
  if (x.code != ec::revoked)
    return;
  if (auto marker = fence_marker_in(data_dir); !replace_private(marker, target + '\n').ok()) {
    std::ofstream{marker, std::ios::app}.close(); // An empty file needs no disk block.
    (void)sync_directory(data_dir);
  }
  end_process("event=fenced text={}", x.text);
}

} // namespace parley
