#pragma once

#include "schema/app_settings.hpp"
#include "schema/grant.hpp"
#include "schema/operations.hpp"
#include "schema/push_app.hpp"
#include "schema/rights.hpp"
#include "schema/webhook.hpp"

#include <memory>
#include <vector>

namespace parley {

/// The settings that all nodes share: webhooks, push apps, operators' keys, the schedule of
/// backups, room types, profiles of rights and the app's settings. They are stored as `Webhooks` of
/// webhook.capnp.
struct cluster_settings {
  uint64_t version = 0; ///< Rises with each change.
  webhook_id last_id{};
  std::vector<webhook> webhooks{};
  time_us restored = 0; ///< When the oldest backup was made that this data came back from; 0: none.
  push_settings push{};
  parley::operations operations{};
  rights_settings rights{};
  app_settings app{};
  issuer_ends issuers{};

  const webhook* find(webhook_id id) const noexcept;

  /// Null if there is none, or it is off.
  const webhook* before_send() const noexcept;

  /// If it is neither there nor removed, these are out of date.
  bool was_removed(webhook_id id) const noexcept {
    return id <= last_id && find(id) == nullptr;
  }

  bool wants(event_type x) const noexcept;
};

/// Null: there never was one.
using settings_ptr = std::shared_ptr<const cluster_settings>;

inline uint64_t version_of(const settings_ptr& x) noexcept {
  return x ? x->version : 0;
}

inline const app_settings& app_of(const settings_ptr& x) noexcept {
  static const app_settings defaults;
  return x ? x->app : defaults;
}

inline bool has_app_words(const settings_ptr& x) noexcept {
  return x && x->app.word_lists != 0;
}

/// Whether `other` was newer, and has been taken.
inline bool take_newer(settings_ptr& known, const settings_ptr& other) {
  auto is_newer = version_of(other) > version_of(known);
  if (is_newer)
    known = other;
  return is_newer;
}

frame encode(const cluster_settings& x);

/// Returns null if the bytes are malformed.
settings_ptr decode_settings(std::string_view bytes);

} // namespace parley
