#pragma once

#include "actors/core/session/jwt.hpp"

#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>

namespace parley {

/// Holds the keys of the issuer that a node trusts, and decides when they are loaded again. The
/// owner asks begin_load() once a second, and does the loading. Safe to share.
///
/// A token may be signed with a key that is newer than the last load. Clients give up after
/// `wrong_credentials`, so such a token gets `retry` until a load that began after its first use
/// has not brought the key.
class key_ring {
public:
  using time = std::chrono::microseconds; ///< By the steady clock.

  enum class renewal {
    on_order,  ///< A file of the operator: it is read again only after order_load().
    automatic, ///< A key set that its issuer changes.
  };

  key_ring(jwt_rules rules, renewal how) : rules_(std::move(rules)), how_(how) {
    // nop
  }

  jwt_verdict check(std::string_view token, std::string_view bearer, time_us now);

  /// Makes the next begin_load() return true.
  void order_load();

  /// Returns whether the keys are to be loaded now. If so, end_load() must follow.
  bool begin_load(time now);

  /// Takes the new keys, or nothing after a failure. Returns whether the operator should be told:
  /// the load was ordered, follows a failure, or has brought other ids.
  bool end_load(std::optional<jwt_keys> loaded);

private:
  bool is_due(time now);

  const jwt_rules rules_;
  const renewal how_;

  std::mutex mutex_;
  std::shared_ptr<const jwt_keys> keys_; ///< Null: there are none yet, or they are too old.
  bool is_ordered_ = true;
  bool is_loading_ = false;
  bool has_failed_ = false;
  bool is_news_ = false;
  time begun_at_{};
  time loaded_at_{};
  std::optional<time> demanded_at_; ///< When a token last caused a load.

  // Hashes of the ids of missing keys.
  std::set<size_t> wanted_; ///< Since the last load began.
  std::set<size_t> sought_; ///< By the load that is under way.
  std::set<size_t> absent_; ///< The last load that succeeded was begun for them.
};

} // namespace parley
