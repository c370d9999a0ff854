#pragma once

#include "schema/identity.hpp"

#include <algorithm>
#include <atomic>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace parley::core {

/// Binds the keys of short tokens and tickets to one incarnation. An account's key is in every
/// backup, and the incarnation's secret in no cluster backup, so a restored copy can sign nothing
/// for its original. Nodes before format 12 sign with the account's key alone.
///
/// The texts are set before the first inbox wakes. Any thread may use the rest.
struct token_keys {
  static constexpr time_us for_ever = INT64_MAX;

  std::string secret;
  std::string incarnation; ///< As `welcome` names it.

  /// An older node of the cluster could not check a bound key.
  std::atomic<bool> signs_unbound{true};

  /// Keys of before the upgrade are accepted until then.
  std::atomic<time_us> unbound_until{0};

  /// A secret that follows from a cluster key.
  struct signer {
    uint64_t name = 0;
    std::string secret;
  };

  /// If there are any, they take the place of `secret`, and the first one signs.
  std::atomic<std::shared_ptr<const std::vector<signer>>> signers{};

  /// Returns 0 if `secret` signs.
  uint64_t name_of_signer() const {
    auto all = signers.load();
    return all ? all->front().name : 0;
  }

  bool has_dropped(uint64_t name) const {
    auto all = name != 0 ? signers.load() : nullptr;
    return all && std::ranges::count(*all, name, &signer::name) == 0;
  }

  /// Returns the key to sign with.
  std::string bind(std::string_view own) const {
    auto all = signers.load();
    return signs_unbound ? std::string{own}
                         : derive_secret(all ? all->front().secret : secret, own);
  }

  /// Returns true if `is_signed_with` holds for a key that is valid now.
  template <class Check>
  bool accepts(std::string_view own, time_us now, Check is_signed_with) const {
    auto is_by = [&](const std::string& x) {
      return !x.empty() && is_signed_with(derive_secret(x, own));
    };
    auto all = signers.load();
    return (all ? std::ranges::any_of(*all, is_by, &signer::secret) : is_by(secret))
           || ((signs_unbound || now < unbound_until) && is_signed_with(std::string{own}));
  }

  /// The keys of an inbox that belongs to no node.
  static const token_keys& none() {
    static const token_keys result;
    return result;
  }
};

} // namespace parley::core
