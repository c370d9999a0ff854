#include "actors/core/inbox/erasing/erasing.hpp"
#include "actors/core/inbox/tenants/tenant_keeper.hpp"
#include "actors/core/timeline/spread_page.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/limits/policy.hpp"

#include <array>

// The job that suspends or deletes a tenant.

namespace parley::core {

namespace {

/// The entries that a stage walks, and what it orders for each.
struct job_stage {
  keys::entry_kind walks = keys::entry_kind::user;
  record::tenant_order::verb orders = record::tenant_order::verb::shut_out;
};

/// By record::tenant_stage.
constexpr std::array<job_stage, 6> job_stages{{
  {},
  {keys::entry_kind::user, record::tenant_order::verb::shut_out},
  {keys::entry_kind::room, record::tenant_order::verb::end_conversation},
  {keys::entry_kind::chat, record::tenant_order::verb::end_conversation},
  {keys::entry_kind::guest, record::tenant_order::verb::end_user},
  {keys::entry_kind::user, record::tenant_order::verb::end_user},
}};

bool is_reminder(const row& x) {
  auto order = record::decode<record::outbox>(x.value.bytes());
  return !order || order->order.what == record::tenant_order::verb::go_on;
}

bool may_delete(const settings_ptr& settings, time_us now) {
  constexpr std::chrono::microseconds grace = limits::tenant_deletion_after_takeover;
  if (!settings || settings->operations.restored_from == 0)
    return true;
  auto took_over = settings->operations.takeover.done;
  return took_over != 0 && settings->operations.unreviewed.empty()
         && now >= took_over + grace.count();
}

} // namespace

void tenant_keeper::tick() {
  if (state_.now.steady >= deadline())
    go_on();
}

void tenant_keeper::wait(std::chrono::microseconds time) {
  own_->is_working = false;
  own_->look_at = state_.now.steady + time;
}

/// The next page is read when the last one's order is gone from the outbox.
void tenant_keeper::go_on() {
  if (own_->is_working)
    return;
  state_.use();
  own_->look_at = never;
  auto is_idle = !own_->row || own_->row->stage == record::tenant_stage::none;
  if (is_idle && own_->row && own_->row->delete_at != 0)
    return delete_if_due();
  if (is_idle)
    return io_.commit({}, [this, done = std::exchange(own_->reminders, {})] {
      for (auto& x : done)
        state_.out->tell_relay(shard_of(x.conversation), x);
    });
  if (std::chrono::microseconds early{own_->row->not_before - state_.now.trusted()};
      early.count() > 0)
    return wait(std::min<std::chrono::microseconds>(early, limits::tenant_deletion_waits));
  step_with({{keys::outbox(same_bits<conversation_id>(state_.id))}}, [this](const rows& found) {
    std::ranges::all_of(found.results[0], is_reminder) ? read_entries()
                                                       : wait(limits::tenant_job_looks_every);
  });
}

/// Leaves the reminders unconfirmed, so that the outbox relay keeps repeating them. A restored
/// deployment waits for its takeover, because a copy is the way to get a deleted tenant back.
void tenant_keeper::delete_if_due() {
  auto is_due = [this] {
    return own_->row && own_->row->delete_at != 0 && own_->row->delete_at <= state_.now.earliest();
  };
  if (!is_due())
    return;
  own_->is_working = true;
  io_.learn_settings([this, is_due](ec code) {
    own_->is_working =
      code == ec::none && is_due() && may_delete(state_.settings, state_.now.earliest());
    if (!own_->is_working)
      return;
    enter(wire::tenant_state::deleting);
    write({}, [this] { expire_copies(); });
  });
}

/// `then` follows unless the read has failed, or the tenant's state has changed meanwhile.
void tenant_keeper::step_with(std::vector<query> queries, std::function<void(const rows&)> then) {
  own_->is_working = true;
  auto take = [this, changes = own_->changes, then = std::move(then)](const rows& found) {
    if (found.code == ec::none && changes == own_->changes)
      then(found);
    else
      wait(limits::policy_fresh_for);
  };
  io_.load_elsewhere(std::move(queries), take, true);
}

void tenant_keeper::read_entries() {
  if (own_->row->stage == record::tenant_stage::usage)
    return finish();
  auto kind = job_stages[static_cast<size_t>(own_->row->stage)].walks;
  step_with(spread_page::queries(keys::entries_prefix(state_.id, kind),
                                 keys::tenant_entry(state_.id, kind, own_->row->after),
                                 limits::tenant_job_page),
            [this](const rows& found) {
              spread_page page{found.results, limits::tenant_job_page};
              page.rows.empty() ? end_stage() : order(page.rows);
            });
}

void tenant_keeper::order(const std::vector<row>& entries) {
  auto& tenant = *own_->row;
  record::outbox page;
  page.order = {job_stages[static_cast<size_t>(tenant.stage)].orders, tenant.name};
  for (auto& x : entries)
    page.ordered.push_back(keys::user_at_end(x.key.bytes()));
  tenant.after = page.ordered.back();
  if (page.order.what == record::tenant_order::verb::end_conversation)
    tenant.deleted_conversations += entries.size();
  if (tenant.stage == record::tenant_stage::users)
    tenant.deleted_users += entries.size();
  effect change;
  auto tell = put_outbox(state_, {std::move(page)}, change);
  write(std::move(change), std::move(tell));
}

void tenant_keeper::end_stage() {
  auto& tenant = *own_->row;
  if (tenant.stage == record::tenant_stage::users)
    return finish_if_empty();
  tenant.metered = state_.format >= record::format_with_lifecycle;
  tenant.stage = is_deleting()
                   ? static_cast<record::tenant_stage>(static_cast<uint16_t>(tenant.stage) + 1)
                   : record::tenant_stage::none;
  tenant.after = {};
  write({});
}

/// The node's own requests may have made a conversation behind the walk.
void tenant_keeper::finish_if_empty() {
  std::vector<query> rest;
  for (auto kind : {keys::entry_kind::room, keys::entry_kind::chat, keys::entry_kind::guest,
                    keys::entry_kind::user})
    std::ranges::copy(spread_page::queries(keys::entries_prefix(state_.id, kind), {}, 1),
                      std::back_inserter(rest));
  step_with(std::move(rest), [this](const rows& found) {
    if (!std::ranges::all_of(found.results, &std::vector<row>::empty)) {
      own_->row->stage = record::tenant_stage::rooms;
      own_->row->after = {};
      return write({});
    }
    state_.format >= record::format_with_lifecycle ? order_end_of_usage() : finish();
  });
}

void tenant_keeper::order_end_of_usage() {
  own_->row->stage = record::tenant_stage::usage;
  record::outbox all;
  all.order = {record::tenant_order::verb::end_usage, own_->row->name};
  for (uint8_t i = 0; i < shard_count; ++i)
    all.ordered.push_back(nobody_in({i}));
  effect change;
  auto tell = put_outbox(state_, {std::move(all)}, change);
  write(std::move(change), std::move(tell));
}

void tenant_keeper::finish() {
  effect change;
  for (uint8_t action = 0; action < wire::word_actions; ++action)
    change.erase(keys::words(state_.id, action));
  change.erase(keys::words_version(state_.id));
  change.put(keys::tenant_tombstone(state_.id), record::encode(record::counter{1}));
  state_.mark_for_purge(change);
  io_.tell_webhooks(event_type::tenant_deleted, {}, {}, own_->row->name);
  own_->row.reset();
  write(std::move(change), [this] { expire_copies(); });
}

/// Writes the tenant's row with `change`, and goes on.
void tenant_keeper::write(effect change, std::function<void()> then) {
  change.put(keys::tenant(state_.id), own_->row ? record::encode(*own_->row) : frame{});
  change.frees = is_deleting();
  io_.commit(std::move(change), [this, then = std::move(then)] {
    then();
    own_->is_working = false;
    go_on();
  });
}

} // namespace parley::core
