#pragma once

#include "tools/client/sealed/mls/group.hpp"

// Welcomes (RFC 9420, 12.4.3). They contain the tree, and name no pre-shared keys.

namespace parley::sealing {

struct newcomer {
  const key_package* package = nullptr;
  view path_secret; ///< Of the lowest node that it shares with the committer.
};

bytes make_welcome(const group& next, const author& by, view joiner,
                   const std::vector<newcomer>& newcomers);

/// Refuses a Welcome that is not for this package, or whose group is of another conversation.
group join_group(view welcome, const own_package& mine, conversation_id conversation);

// -- the steps of `join_group` ------------------------------------------------------
// The working group's vectors supply a tree or a pre-shared key between them.

/// What a Welcome has for one package.
struct welcome_secrets {
  bytes joiner;
  bytes path_secret; ///< Empty if the commit had no path.
  bytes pre_shared_keys;
  bytes encrypted_info;

  static welcome_secrets open(view welcome, const own_package& mine);
};

struct group_info {
  group described; ///< Without a tree or secrets.
  bytes context;
  bytes tree; ///< Empty if the Welcome has none.
  bytes confirmation_tag;
  leaf_index committer = 0;
  bytes signed_part;
  bytes signature;

  static group_info decode(view encoded);

  /// Verifies all of it, and finds the own leaf.
  group enter(const own_package& mine, view member, view path_secret, leaf_check accept) const;
};

} // namespace parley::sealing
