#pragma once

#include "actors/directory.hpp"
#include "persistence/key_file.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace parley {

/// The keys that all nodes of a cluster share. The other members follow from the key of the node's
/// first start, and count only where the store and the map have none yet.
struct cluster_secrets {
  shared_keys keys;
  uint64_t cluster = 0;      ///< As in record::node_identity.
  std::string service_token; ///< Of the service account, the same on all nodes.
  std::string request_key;   ///< Hides the names of requests.

  void derive_from(const std::string& key);
};

/// Reads the key file, and derives from its first key. An error is one line for the operator.
status read_cluster_key(const std::filesystem::path& file, cluster_secrets& out);

/// Returns the number by which a frame shows that its sender has the key.
uint64_t link_key_of(const std::string& key);

/// Links show and accept these keys from now on.
void link_with(const key_list& keys, directory& dir);

/// Short tokens and tickets are signed and checked with these keys from now on.
void sign_with(const key_list& keys, directory& dir);

} // namespace parley
