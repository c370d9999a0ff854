#include "persistence/backup/restored_state.hpp"

#include "schema/identity.hpp"
#include "schema/record.hpp"

#include <algorithm>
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
       .takeover = std::move(x.takeover),
       .unreviewed = std::move(x.unreviewed),
       .unrepeated = std::move(x.unrepeated)};
}

status change_service(const row_view& rows, effect& out,
                      const std::function<void(record::account&)>& change) {
  auto at = keys::account(user_of(service_name));
  std::optional<std::string> row;
  if (auto read = read_row(rows, at, row); !read.ok() || !row)
    return read;
  auto account = record::decode<record::account>(*row);
  if (!account)
    return {ec::storage_failed, "the service account is damaged"};
  change(*account);
  out.put(at, record::encode(*account));
  return {};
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
  own.takeover.needs_review = false;
  own.takeover.failure.clear();
  return next;
}

status add_service_token(const row_view& rows, const std::string& token, effect& out) {
  return change_service(rows, out, [&token](record::account& x) {
    auto hash = hash_token(token);
    if (x.renewed_token.empty()
        && std::ranges::count(x.devices, hash, &record::device::token_hash) == 0)
      x.devices.push_back({device_id{digest_of("device", token)}, hash, x.created, true});
  });
}

status end_service_tokens(const row_view& rows, effect& out) {
  return change_service(rows, out, [](record::account& x) {
    x.devices.clear();
    x.renewed_token.clear();
    x.earlier_tokens.clear();
  });
}

} // namespace parley
