#pragma once

#include "schema/sealed/hpke.hpp"
#include "tools/client/sealed/mls/group.hpp"

// A committer gives its leaf and the nodes above it new keys (RFC 9420, 7.4 to 7.6). Each node's
// path secret derives from the one below, and is encrypted to the devices on its other side. What
// derives from the topmost one is the commit secret, which removed devices cannot get.

namespace parley::sealing {

struct update_path {
  leaf committer{};
  std::vector<bytes> keys{};                           ///< From the leaf upwards.
  std::vector<std::vector<hpke_ciphertext>> secrets{}; ///< For each of these.

  static update_path read(reader& in);
  bytes encoded() const;
};

struct renewed_path {
  update_path sent;
  std::map<node_index, bytes> path_secrets; ///< For a Welcome.
  bytes commit_secret;
};

/// Gives the own path new keys. The leaves in `added` get their secrets from the Welcome.
renewed_path renew_path(group& next, const author& by, const leaf_indices& added);

/// Takes the path of another device, and returns the commit secret.
bytes merge_path(group& next, leaf_index committer, const update_path& path,
                 const leaf_indices& added);

/// Derives the keys that this device shares with the committer, from the path secret of their
/// lowest common node upwards, and compares each with the tree. Returns the commit secret.
bytes derive_shared_keys(group& next, leaf_index committer, bytes path_secret);

} // namespace parley::sealing
