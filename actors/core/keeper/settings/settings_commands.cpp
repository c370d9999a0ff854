#include "actors/core/keeper/settings/settings_commands.hpp"

#include "actors/core/policy/policy_view.hpp"
#include "actors/core/settings/app_changes.hpp"
#include "actors/core/settings/issuer_changes.hpp"
#include "actors/core/writer/word_lists.hpp"
#include "schema/limits/policy.hpp"
#include "schema/tenants.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

void settings_commands::load(const std::vector<row>& found) {
  settings_.load(found);
}

/// The node follows the settings before the operator is told that they hold.
void settings_commands::commit(uint64_t ticket, effect change, outcome result) {
  result.ticket = ticket;
  io_.commit(std::move(change), [this, kept = settings_.current(), result = std::move(result)] {
    announce(kept);
    state_.out->outcomes.push_back(result);
  });
}

/// Only the outcome has the id of a new webhook.
void settings_commands::commit_change(const command& order, effect change, outcome result) {
  if (order.audit && result.code == ec::none) {
    auto what = *order.audit;
    if (auto id = std::ranges::find(result.facts, "id", &fact::name);
        what.target == "webhook" && id != result.facts.end())
      what.target += " " + std::to_string(std::get<int64_t>(id->value));
    change = io_.audited(std::move(what), std::move(change));
  }
  commit(order.ticket, std::move(change), std::move(result));
}

void settings_commands::announce(const settings_ptr& kept) {
  state_.out->webhooks.emplace_back(kept);
  state_.out->webhooks.emplace_back(webhooks_copied{shard_of(state_.id), version_of(kept)});
}

void settings_commands::execute(const command& order, const change_operations& x) {
  auto has_taken_over = [this] {
    return settings_.current() && settings_.current()->operations.takeover.done != 0;
  };
  auto had_taken_over = has_taken_over();
  effect change;
  auto result = settings_.decide(x, state_.now.wall, change);
  change.frees = true; // Backups and their schedule must work on a nearly full disk.
  if (!had_taken_over && has_taken_over())
    io_.put_event(event_type::deployment_restored,
                  {{"moment", fact::moment{settings_.current()->operations.restored_from}}}, {},
                  {});
  commit_change(order, std::move(change), std::move(result));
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
  io_.commit_for(x, io_.audited(x, std::move(change)), [this, x, kept = settings_.current()] {
    announce(kept);
    io_.answer(x, wire::done{});
  });
}

void settings_commands::decide(const waiting_request& x, const wire::ask_rights&) {
  auto& all = settings_.current();
  io_.answer_from_memory(x, all ? shown(all->rights) : wire::rights{});
}

void settings_commands::decide(const waiting_request& x, const wire::delete_room_type& body) {
  if (body.type == app_of(settings_.current()).room_type)
    return io_.refuse(
      x,
      {ec::conflict, "this is the app's default room type; change the setting 'room_type' first"});
  change_rights(x, [&body](rights_settings& y) { return core::apply(body, y); });
}

void settings_commands::decide(const waiting_request& x, const wire::put_settings& body) {
  effect change;
  auto code =
    settings_.change_app([&body](cluster_settings& y) { return core::apply(body, y); }, change);
  if (code == ec::no_request)
    return io_.refuse(x, no_such_type(*body.room_type));
  io_.commit_for(x, io_.audited(x, std::move(change)), [this, x, kept = settings_.current()] {
    announce(kept);
    io_.answer(x, shown(app_of(kept)));
  });
}

void settings_commands::decide(const waiting_request& x, const wire::ask_settings&) {
  io_.answer_from_memory(x, shown(app_of(settings_.current())));
}

void settings_commands::decide(const waiting_request& x, const wire::put_app_words& body) {
  auto note_list = [&body](cluster_settings& y) {
    auto bit = 1U << static_cast<unsigned>(body.action);
    y.app.word_lists =
      static_cast<uint8_t>(body.lines.empty() ? y.app.word_lists & ~bit : y.app.word_lists | bit);
    return ec::none;
  };
  effect change;
  std::ignore = settings_.change_app(note_list, change);
  put_word_list(app_words_owner(), body.action, body.lines, settings_.current()->version, change);
  io_.commit_for(x, io_.audited(x, std::move(change)), [this, x, kept = settings_.current()] {
    if (state_.policies != nullptr)
      state_.policies->expire(app_words_owner());
    announce(kept);
    io_.answer(x, wire::done{});
  });
}

void settings_commands::decide(const waiting_request& x, const wire::ask_app_words& body) {
  answer_word_list(io_, x, app_words_owner(), body.action);
}

/// The version of an inbox's outbox row is a time that only rises.
void settings_commands::take(const job_news& x) {
  issuer_end end{x.what.number, x.what.time,
                 static_cast<time_us>(x.confirms.version & ~keys::outbox_of_time)};
  effect change;
  std::ignore = settings_.change_app(
    [&](cluster_settings& y) { return core::apply(end, y.issuers, state_.now.trusted()); }, change);
  io_.commit(std::move(change), [this, done = x.confirms, kept = settings_.current()] {
    announce(kept);
    state_.confirm(done);
  });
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
  io_.load_latest(keys::settings({0}), [this, ticket](const rows& found) {
    effect change;
    for (auto& original : found.results[0])
      settings_.copy(decode_settings(original.value.bytes()), change);
    commit(ticket, std::move(change), {});
  });
}

void settings_commands::when_known(webhook_id id, std::function<void(ec)> then) {
  if (id <= (state_.settings ? state_.settings->last_id : webhook_id{}))
    return then(ec::none);
  io_.learn_settings(std::move(then));
}

} // namespace parley::core
