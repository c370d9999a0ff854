#pragma once

#include "schema/peer/peer_frame.hpp"

#include <map>
#include <string>
#include <vector>

namespace parley::core {

/// The other nodes' keys for one option.
struct keys_of_others {
  std::map<node_id, shared_setting> heard{}; ///< Nodes that are away are not asked.
  size_t nodes = 1;                          ///< The size of the cluster.

  /// Each returns the obstacle as a part of a sentence, or an empty text.
  std::string why_not_write_with(uint64_t key) const;
  std::string why_not_drop(uint64_t key) const;

  bool all_write_with(uint64_t key) const;
};

struct key_choice {
  std::vector<uint64_t> keys; ///< The first one writes.
  std::string obstacle;       ///< It says why these are not the keys of the file.
};

/// Returns the keys that a node uses next, by their names. It follows the keys that are `listed` in
/// its file as far as that locks no node out, so files may change in any order. `need` says why the
/// keys behind the first of those that are `used` cannot go yet.
key_choice choose_keys(const std::vector<uint64_t>& listed, const std::vector<uint64_t>& used,
                       const keys_of_others& others, const std::string& need);

} // namespace parley::core
