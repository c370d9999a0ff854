#include "actors/core/inbox/nobody/settings_commands.hpp"

#include <utility>

namespace parley::core {

void settings_commands::load(const std::vector<row>& found) {
  settings_.load(found);
  if (take_newer(state_.hooks, settings_.current()))
    state_.out->webhooks.emplace_back(state_.hooks);
}

/// The node follows the settings before the operator is told that they hold.
void settings_commands::commit(uint64_t ticket, effect change, outcome result) {
  state_.use();
  result.ticket = ticket;
  io_.commit(std::move(change), [this, kept = settings_.current(), result = std::move(result)] {
    state_.out->webhooks.emplace_back(kept);
    state_.out->webhooks.emplace_back(webhooks_copied{shard_of(state_.id), version_of(kept)});
    state_.out->outcomes.push_back(result);
  });
}

void settings_commands::execute(uint64_t ticket, const show_webhooks& x) {
  commit(ticket, {}, settings_.show(x));
}

void settings_commands::execute(uint64_t ticket, const show_push& x) {
  commit(ticket, {}, settings_.show(x));
}

void settings_commands::execute(uint64_t ticket, const copy_webhooks& x) {
  if (version_of(settings_.current()) >= x.version)
    return commit(ticket, {}, {});
  state_.use();
  io_.load_latest(keys::webhooks({0}), [this, ticket](const rows& found) {
    effect change;
    for (auto& original : found.results[0])
      settings_.copy(decode_webhooks(original.value.bytes()), change);
    commit(ticket, std::move(change), {});
  });
}

void settings_commands::when_known(webhook_id id, std::function<void(ec)> then) {
  state_.use();
  if (id <= (state_.hooks ? state_.hooks->last_id : webhook_id{}))
    return then(ec::none);
  auto learn = [this, then = std::move(then)](const rows& found) {
    if (found.code != ec::none)
      return then(ec::retry);
    learn_webhooks(found.results[0], state_.hooks, *state_.out);
    then(ec::none);
  };
  io_.load_elsewhere({query::of_row(keys::webhooks({0}))}, learn, true);
}

} // namespace parley::core
