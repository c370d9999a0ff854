#pragma once

#include "schema/cluster_settings.hpp"
#include "schema/command.hpp"
#include "schema/rows/effect.hpp"

#include <functional>

namespace parley::core {

/// One shard's row of the cluster's settings. Shard 0 has the original and decides changes; all
/// other shards keep a copy. So whichever node leads a shard finds the settings among that shard's
/// own rows.
///
/// Each method that changes the row puts it into
/// `change`, and the caller answers when that is durable.
class settings_row {
public:
  explicit settings_row(shard_id shard) : shard_(shard) {
    // nop
  }

  /// Returns the settings as the row has them, or will have. Null if there never were any.
  const settings_ptr& current() const noexcept {
    return current_;
  }

  /// Takes the row as it was read from the store.
  void load(const std::vector<row>& found);

  /// Takes the settings of shard 0 if they are newer.
  void copy(const settings_ptr& original, effect& change);

  // Only shard 0 gets these. The last fact of a change's outcome is the new version.
  outcome decide(const change_webhook& x, time_us now, effect& change);
  outcome decide(const change_push& x, time_us now, effect& change);
  outcome decide(const change_operations& x, time_us now, effect& change);
  /// The same for a backend's change of room types, profiles of rights or the app's settings.
  ec change_rights(const std::function<ec(rights_settings&)>& apply, effect& change);
  ec change_app(const std::function<ec(cluster_settings&)>& apply, effect& change);

  outcome show(const show_webhooks& x) const;
  outcome show(const show_push& x) const;
  outcome show(const show_setup& x) const;

private:
  /// Lets `apply` change a copy of the settings, and keeps that unless it returns an error.
  template <class Apply>
  outcome revise(effect& change, Apply apply);

  shard_id shard_;
  settings_ptr current_;
};

} // namespace parley::core
