#pragma once

#include "schema/sealed/body.hpp"
#include "schema/sealed/encoding.hpp"
#include "tools/client/sealed/mls/tree_math.hpp"

namespace parley::sealing {

enum class leaf_source : uint8_t { package = 1, update, commit };

/// In seconds since 1970.
struct lifetime {
  uint64_t not_before = 0;
  uint64_t not_after = 0;
};

/// One device in a group (RFC 9420, 7.2).
struct leaf {
  bytes encryption_key{};
  bytes device_key{};
  bytes credential{};
  bytes capabilities{};
  leaf_source source = leaf_source::package;
  lifetime valid{};    ///< Of a leaf from a package.
  bytes parent_hash{}; ///< Of a leaf from a commit.
  bytes extensions{};
  bytes signature{};

  static leaf for_package(const author& by, view encryption_key, lifetime valid);
  static leaf for_commit(const author& by, view encryption_key, view parent_hash, view group,
                         leaf_index at);

  static leaf read(reader& in);
  bytes encoded() const;

  /// What the signature covers. A leaf from a package is bound to no group or place.
  bytes to_be_signed(view group, leaf_index at) const;
  void verify_signature(view group, leaf_index at) const;
};

/// Refuses the leaves that an application does not want. Only the test of the working group's
/// vectors has another one than `check_profile`.
using leaf_check = void (*)(const leaf&);

/// Parley's leaves have its capabilities, no extensions, and a credential that signs their device.
/// This uses no clock and no look-up, or a device that comes late would disagree with the others.
void check_profile(const leaf& x);

} // namespace parley::sealing
