#include "actors/core/settings/takeover_changes.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/limits/backups.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

/// A schedule that an operator has set since the restore stays.
void end_takeover(cluster_settings& to, time_us now) {
  auto paused = std::exchange(to.operations.takeover, {.asked = true, .done = now});
  for (auto& hook : to.webhooks)
    hook.off = hook.off && std::ranges::count(paused.paused_webhooks, hook.id) == 0;
  for (auto& app : to.push.apps)
    app.off = app.off && std::ranges::count(paused.paused_apps, app.name) == 0;
  if (to.operations.schedule.target.empty())
    to.operations.schedule = paused.paused_schedule;
  to.operations.backup_failure = {};
}

std::string_view role_of(const standing& x, const takeover& state) {
  if (x.self.id == incarnation::original)
    return "original";
  if (x.self.copy)
    return "copy";
  return state.done != 0 ? "successor" : state.asked ? "taking-over" : "undecided";
}

} // namespace

bool apply_takeover(const change_operations& x, cluster_settings& to, time_us now) {
  using verb = change_operations::verb;
  auto& state = to.operations.takeover;
  if (x.what != verb::take_over && x.what != verb::note_takeover)
    return false;
  if (state.done != 0)
    return true;
  if (!std::exchange(state.asked, true))
    state.needs_review = true;
  state.failure = cut_to(x.failure, limits::backup_failure_bytes);
  if (x.what == verb::note_takeover && x.failure.empty())
    end_takeover(to, now);
  return true;
}

fact describe_incarnation(const standing& x, const takeover& state) {
  facts all{{"id", in_hex(x.self.id)}, {"role", role_of(x, state)}};
  if (x.self.restored_from != 0)
    all.emplace_back("restored-from", fact::moment{x.self.restored_from});
  if (state.done != 0)
    all.emplace_back("took-over", fact::moment{state.done});
  if (!state.failure.empty())
    all.emplace_back("failure", state.failure);
  return fact{"incarnation", std::move(all)};
}

} // namespace parley::core
