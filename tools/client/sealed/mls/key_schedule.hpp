#pragma once

#include "schema/sealed/suite.hpp"

// From one epoch's secrets to the next one's (RFC 9420, section 8).
//
//   init secret + commit secret -> joiner secret -> member secret -> epoch secrets -> init secret
//                                  (in a Welcome)        |
//                                                        +-> the key of the Welcome

namespace parley::sealing {

bytes joiner_secret(view init_secret, view commit_secret, view context);

/// Parley has no pre-shared keys, so their secret is zero.
bytes member_secret(view joiner, view psk_secret = bytes(key_bytes, '\0'));

aead welcome_cipher(view member);

/// What a group needs of the secrets of an epoch.
struct epoch_secrets {
  bytes init;
  bytes membership;
  bytes exporter;
  bytes confirmation;

  static epoch_secrets of(view member, view context);

  /// MLS-Exporter.
  bytes exported(view label, view context, size_t size = key_bytes) const;
};

} // namespace parley::sealing
