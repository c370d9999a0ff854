#include "actors/core/inbox/nobody/settings_commands.hpp"
#include "schema/limits/policy.hpp"

#include <utility>

namespace parley::core {

void settings_commands::load(const std::vector<row>& found) {
  settings_.load(found);
  if (take_newer(state_.settings, settings_.current()))
    state_.out->webhooks.emplace_back(state_.settings);
}

/// The node follows the settings before the operator is told that they hold.
void settings_commands::commit(uint64_t ticket, effect change, outcome result) {
  state_.use();
  result.ticket = ticket;
  io_.commit(std::move(change), [this, kept = settings_.current(), result = std::move(result)] {
    announce(kept);
    state_.out->outcomes.push_back(result);
  });
}

void settings_commands::announce(const settings_ptr& kept) {
  state_.out->webhooks.emplace_back(kept);
  state_.out->webhooks.emplace_back(webhooks_copied{shard_of(state_.id), version_of(kept)});
}

void settings_commands::execute(uint64_t ticket, const change_operations& x) {
  auto has_taken_over = [this] {
    return settings_.current() && settings_.current()->operations.takeover.done != 0;
  };
  auto had_taken_over = has_taken_over();
  effect change;
  auto result = settings_.decide(x, state_.now.wall, change);
  change.frees = true; // Backups and their schedule must work on a nearly full disk.
  if (!had_taken_over && has_taken_over())
    io_.tell_webhooks(event_type::deployment_restored,
                      {{"moment", fact::moment{settings_.current()->operations.restored_from}}});
  commit(ticket, std::move(change), std::move(result));
}

/// The dispatchers of the nodes have the other shards copy the row.
void settings_commands::change_rights(const waiting_request& x,
                                      const std::function<ec(rights_settings&)>& apply) {
  effect change;
  auto code = settings_.change_rights(apply, change);
  if (code == ec::too_many)
    return io_.refuse(x, {code, "a deployment has at most " + std::to_string(limits::room_types)
                                  + " room types and " + std::to_string(limits::rights_profiles)
                                  + " profiles of rights"});
  if (code == ec::no_request)
    return io_.refuse(x, {code, "there is no room type or profile of this name"});
  io_.commit_for(x, std::move(change), [this, x, kept = settings_.current()] {
    announce(kept);
    io_.answer(x, wire::done{});
  });
}

void settings_commands::decide(const waiting_request& x, const wire::ask_rights&) {
  auto& all = settings_.current();
  io_.answer_from_memory(x, all ? shown(all->rights) : wire::rights{});
}

void settings_commands::execute(uint64_t ticket, const show_webhooks& x) {
  commit(ticket, {}, settings_.show(x));
}

void settings_commands::execute(uint64_t ticket, const show_push& x) {
  commit(ticket, {}, settings_.show(x));
}

void settings_commands::execute(uint64_t ticket, const show_setup& x) {
  commit(ticket, {}, settings_.show(x));
}

void settings_commands::execute(uint64_t ticket, const copy_webhooks& x) {
  if (version_of(settings_.current()) >= x.version)
    return commit(ticket, {}, {});
  state_.use();
  io_.load_latest(keys::settings({0}), [this, ticket](const rows& found) {
    effect change;
    for (auto& original : found.results[0])
      settings_.copy(decode_settings(original.value.bytes()), change);
    commit(ticket, std::move(change), {});
  });
}

void settings_commands::when_known(webhook_id id, std::function<void(ec)> then) {
  state_.use();
  if (id <= (state_.settings ? state_.settings->last_id : webhook_id{}))
    return then(ec::none);
  io_.learn_settings(std::move(then));
}

} // namespace parley::core
