#include "actors/core/inbox/push/push_step.hpp"

#include "schema/limits/engine.hpp"
#include "schema/limits/push.hpp"

namespace parley::core {

namespace {

/// Returns true if the rule has applied since the message was written.
bool has_always_applied(const push_evidence& x) {
  return x.rule.name == "own" || x.rule.name == "silent"
         || (x.rule.name == "no_content"
             && !std::holds_alternative<wire::tombstone>(x.message.body));
}

wire::delivery_step step_of_shown(const record::alerted& x) {
  using enum wire::delivery_state;
  if (!x.lacking.empty() && x.failure.empty())
    return {pending, "sending", "it is on its way, or waits for the rate of the device"};
  if (!x.lacking.empty())
    return {pending, "retrying", x.failure};
  if (!x.failure.empty())
    return {no, "refused", x.failure};
  return {unknown, "forgotten", "the node has no result of its notification"};
}

/// For an unread message that no notification on record has shown.
wire::delivery_step step_of_unshown(const push_evidence& x) {
  using enum wire::delivery_state;
  constexpr std::chrono::microseconds decided_within =
    limits::push_delay_max + limits::outbox_repeat_max;
  auto is_decided = x.message.seq <= x.alert.noted;
  if (!is_decided && x.now < x.message.time + decided_within.count() && x.rule.empty())
    return {pending, "delay", "it notifies if it is still unread after the push delay"};
  if (!x.rule.empty() && x.rule.name != "too_old")
    return {x.rule.name == "left" || x.rule.name == "no_content" ? unknown : no, x.rule.name,
            x.rule.reason};
  return {
    unknown, "changed_since",
    "no rule holds it back now, but a setting, a push token or a push app was different when it was written"};
}

} // namespace

wire::delivery_step push_step(const push_evidence& x) {
  using enum wire::delivery_state;
  auto seq = x.message.seq;
  if (x.alert.accepted == seq)
    return {yes};
  if (has_always_applied(x))
    return {no, x.rule.name, x.rule.reason};
  if (!x.why_no_device.empty())
    return {x.had_token ? unknown : no, "no_token", x.why_no_device};
  if (x.is_read)
    return {
      unknown, "read",
      "the user has read it: that prevents a push within the push delay, and ends the record of an earlier one"};
  if (x.alert.shown == seq)
    return step_of_shown(x.alert);
  if (seq <= x.alert.highest)
    return {
      unknown, "replaced",
      "a later notification or a withdrawal has taken its place, and the node keeps only the last"};
  return step_of_unshown(x);
}

} // namespace parley::core
