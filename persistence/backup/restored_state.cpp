#include "persistence/backup/restored_state.hpp"

#include "schema/identity.hpp"
#include "schema/record.hpp"

#include <utility>

namespace parley {

namespace {

/// Settings that an earlier restore has paused, and nobody has resumed, stay on the lists.
void pause_settings(cluster_settings& x) {
  auto& paused = x.operations.takeover;
  for (auto& hook : x.webhooks)
    if (!hook.pull && !hook.before_send && !std::exchange(hook.off, true))
      paused.paused_webhooks.push_back(hook.id);
  for (auto& app : x.push.apps)
    if (!std::exchange(app.off, true))
      paused.paused_apps.push_back(app.name);
  if (!x.operations.schedule.target.empty())
    paused.paused_schedule = std::exchange(x.operations.schedule, {});
}

void forget_backups(operations& x) {
  x = {.operators = std::move(x.operators),
       .schedule = std::move(x.schedule),
       .takeover = std::move(x.takeover)};
}

} // namespace

status check_restore_choice(const incarnation& maker, restore_as choice) {
  if (!maker.copy || choice == restore_as::copy)
    return {};
  return {ec::forbidden, "a copy made this backup, so it can only be restored as a copy; to replace"
                         " the original, restore one of the original's backups"};
}

cluster_settings settings_after_restore(cluster_settings before, const restore_facts& x) {
  auto next = std::move(before);
  ++next.version;
  if (next.restored == 0) // Numbers are given out again, so later events need new ids.
    next.restored = x.until;
  auto& own = next.operations;
  if (x.choice == restore_as::copy) {
    std::erase_if(next.webhooks, [](const webhook& hook) { return !hook.pull; });
    next.push.apps.clear();
    own = {.operators = std::move(own.operators)};
  } else if (x.pauses) {
    pause_settings(next);
    forget_backups(own);
  }
  own.restored_from = x.time;
  own.takeover.asked = x.choice == restore_as::takeover;
  own.takeover.done = 0;
  own.takeover.failure.clear();
  return next;
}

status end_service_tokens(const row_view& rows, effect& out) {
  auto at = keys::account(user_of(service_name));
  std::optional<std::string> row;
  if (auto read = read_row(rows, at, row); !read.ok() || !row)
    return read;
  auto account = record::decode<record::account>(*row);
  if (!account)
    return {ec::storage_failed, "the service account is damaged"};
  account->devices.clear();
  account->renewed_token.clear();
  account->earlier_tokens.clear();
  out.put(at, record::encode(*account));
  return {};
}

} // namespace parley
