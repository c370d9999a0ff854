#include "schema/cluster_settings.hpp"

#include <algorithm>

namespace parley {

const webhook* cluster_settings::find(webhook_id id) const noexcept {
  auto at = std::ranges::find(webhooks, id, &webhook::id);
  return at == webhooks.end() ? nullptr : &*at;
}

const webhook* cluster_settings::before_send() const noexcept {
  auto at = std::ranges::find(webhooks, true, &webhook::before_send);
  return at == webhooks.end() || at->off ? nullptr : &*at;
}

bool cluster_settings::wants(event_type x) const noexcept {
  return std::ranges::any_of(webhooks, [x](const webhook& each) { return each.wants(x); });
}

} // namespace parley
