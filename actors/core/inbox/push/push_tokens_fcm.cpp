#include "actors/core/inbox/push/push_tokens.hpp"
#include "schema/limits/push_providers.hpp"

#include <algorithm>
#include <utility>

// FCM holds back notification messages over its rate and keeps only the last. So they wait in the
// alert_book, where each conversation keeps its own. The token bucket of a device is stored, so
// that its inbox need not stay awake.

namespace parley::core {

namespace {

constexpr time_us fcm_interval = std::chrono::microseconds{limits::fcm_collapsible_every}.count();
constexpr time_us fcm_refill_time = fcm_interval * limits::fcm_collapsible_burst;

} // namespace

bool push_tokens::is_collapsible(const record::push_token* to, push_kind kind) const {
  auto app = to != nullptr ? app_named(to->app) : nullptr;
  return app != nullptr && app->provider == wire::push_provider::fcm && !to->data_only
         && kind != push_kind::ring && kind != push_kind::withdrawal && kind != push_kind::badge;
}

void push_tokens::count_collapsible(device_id device) {
  auto of = std::ranges::find(row_.devices, device, &record::push_device::id);
  if (of == row_.devices.end() || state_.writes_fail)
    return;
  auto now = state_.now.trusted();
  of->fcm_refilled_at =
    std::clamp(of->fcm_refilled_at + fcm_interval, now + fcm_interval, now + fcm_refill_time);
  write(any());
}

void push_tokens::reset_collapsible() {
  book_.doubt_timer();
  auto has_changed = false;
  for (auto& x : row_.devices)
    has_changed |= std::exchange(x.fcm_refilled_at, 0) != 0;
  if (has_changed && !state_.writes_fail)
    write(any());
}

time_us push_tokens::allowed_from(device_id device, push_kind kind) const {
  auto of = std::ranges::find(row_.devices, device, &record::push_device::id);
  if (of == row_.devices.end() || !is_collapsible(token_for(device, kind), kind))
    return 0;
  auto emptied_at = of->fcm_refilled_at - fcm_refill_time;
  auto clock_went_back = emptied_at > state_.now.trusted();
  return clock_went_back ? 0 : emptied_at + fcm_interval;
}

} // namespace parley::core
