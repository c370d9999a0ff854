#pragma once

#include "tools/client/sealed/mls/key_package.hpp"
#include "tools/client/sealed/mls/key_schedule.hpp"
#include "tools/client/sealed/mls/ratchet_tree.hpp"

#include <map>

// Parley's part of MLS (RFC 9420) agrees on one key for each epoch, and nothing else:
//
//   leaf, key_package   a device, and its offer to be added
//   ratchet_tree        the public keys of all devices
//   key_schedule        the secrets of an epoch
//   group               all of these, as one device has them
//   update_path         new keys from a leaf to the root
//   commit              public commits with Add and Remove proposals
//   welcome             how an added device gets the group
//
// Input that is wrong, or valid MLS outside this profile, throws a refusal.

namespace parley::sealing {

/// One epoch of a group, as one device has it. A value: commits and Welcomes make new ones.
struct group {
  bytes id{};
  uint64_t epoch = 0; ///< Counts this group's commits. The node numbers epochs differently.
  ratchet_tree tree{};
  bytes transcript_hash{}; ///< The confirmed one.
  epoch_secrets secrets{};
  leaf_index own = 0;
  std::map<node_index, bytes> private_keys{};

  /// A new group that has only its founder.
  static group found(const author& by, conversation_id conversation);

  static group restore(view saved);
  bytes saved() const;

  /// The key that messages are sealed with.
  bytes epoch_key() const;

  /// The encoded GroupContext.
  bytes context() const;
  bytes confirmation_tag() const;

  /// Whether the id is the conversation's and 16 more bytes.
  bool belongs_to(conversation_id conversation) const;
};

} // namespace parley::sealing
