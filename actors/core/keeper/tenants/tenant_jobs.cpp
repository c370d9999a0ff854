// The jobs that suspend, delete and erase a tenant.

#include "actors/core/access/audit_events.hpp"
#include "actors/core/jobs/orders.hpp"
#include "actors/core/jobs/steps.hpp"
#include "actors/core/keeper/tenants/tenant_keeper.hpp"
#include "actors/core/timeline/spread_page.hpp"
#include "schema/limits/policy.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// A restored deployment waits for its takeover, because a copy is the way to get a deleted tenant
/// back.
bool may_delete(const settings_ptr& settings, time_us now) {
  constexpr std::chrono::microseconds grace = limits::tenant_deletion_after_takeover;
  if (!settings || settings->operations.restored_from == 0)
    return true;
  auto took_over = settings->operations.takeover.done;
  return took_over != 0 && settings->operations.unreviewed.empty()
         && now >= took_over + grace.count();
}

} // namespace

/// The reminders stay unconfirmed while a job is pending or scheduled, so the relay repeats them.
void tenant_keeper::start_jobs() {
  auto has_job = row_ && row_->stage != record::tenant_stage::none;
  auto is_scheduled = row_ && row_->delete_at != 0;
  if (has_job)
    jobs_.runner.start(pending_job());
  else if (is_scheduled)
    delete_if_due();
  if (needs_purge(receipt_) && !is_deleting()) {
    auto erasure = purge_.make_job({});
    erasure.of = erasure.tenant = name_;
    jobs_.runner.start(std::move(erasure));
  } else if (!has_job && !is_scheduled) {
    io_.commit({}, [this, done = std::exchange(reminders_, {})] {
      for (auto& x : done)
        state_.confirm(x);
    });
  }
}

void tenant_keeper::delete_if_due() {
  auto is_due = [this] {
    return row_ && row_->delete_at != 0 && row_->delete_at <= state_.now.earliest();
  };
  if (!is_due())
    return;
  io_.learn_settings([this, is_due](ec code) {
    if (code != ec::none || !is_due() || !may_delete(state_.settings, state_.now.earliest()))
      return;
    effect change;
    enter(wire::tenant_state::deleting, change);
    auto begun =
      audit_record_of_node("delete-tenant", row_->name, "tenant " + row_->name, "scheduled");
    commit_row(io_.audited(begun, std::move(change)), false, nullptr, [this, begun] {
      state_.out->audit_lines.push_back(begun);
      start_jobs();
    });
  });
}

/// A job of release 0.5.0 begins again, whatever its stage is.
job tenant_keeper::pending_job() {
  using enum record::job_order::verb;
  using keys::entry_kind;
  using record::job_kind;
  using record::tenant;
  job result{.kind = is_deleting()                               ? job_kind::delete_tenant
                     : row_->state == wire::tenant_state::active ? job_kind::count_usage
                                                                 : job_kind::suspend_tenant,
             .of = row_->name,
             .tenant = row_->name,
             .uses_reserve = is_deleting(),
             .awaits = [](const record::outbox& x) { return !is_reminder(x); },
             .steps = {wait_for_all_nodes(), order_each("tell users", entry_kind::user, shut_out)}};
  if (!is_deleting()) {
    result.steps.push_back(once("finish", [this](job_host& host) { end_stages(host); }));
    return result;
  }
  constexpr std::string_view rooms = "delete rooms";
  result.steps.insert(
    result.steps.end(),
    {order_each(rooms, entry_kind::room, end_conversation, &tenant::deleted_conversations),
     order_each("delete chats", entry_kind::chat, end_conversation, &tenant::deleted_conversations),
     order_each("release guests", entry_kind::guest, end_user),
     order_each("delete users", entry_kind::user, end_user, &tenant::deleted_users),
     repeat_unless_empty(rooms),
     once("delete usage", [this](job_host& host) { order_end_of_usage(host); }),
     after_outbox(once("delete own rows", [this](job_host& host) { erase_own_rows(host); }))});
  return result;
}

job_step tenant_keeper::wait_for_all_nodes() {
  return {"let all nodes learn the state", [this](step_input) {
            return state_.now.trusted() < row_->not_before ? progress::wait_for("its start time")
                                                           : progress::next_step();
          }};
}

/// Orders a page of the tenant's index at a time.
job_step tenant_keeper::order_each(std::string_view name, keys::entry_kind entries,
                                   record::job_order::verb what, uint64_t record::tenant::* count) {
  auto reads = [prefix = keys::entries_prefix(state_.id, entries)](const record::job& at) {
    return spread_page::queries(prefix, key::from(at.after), limits::tenant_job_page);
  };
  auto run = [this, what, count](step_input in) {
    auto page = spread_page{in.found, limits::tenant_job_page}.rows;
    if (page.empty())
      return progress::next_step();
    record::outbox order{.order = {what, row_->name}};
    for (auto& x : page)
      order.ordered.push_back(keys::user_at_end(x.key.bytes()));
    in.host.order(std::move(order));
    in.cursor.after = page.back().key.bytes();
    in.cursor.done += page.size();
    if (count != nullptr) {
      *row_.*count += page.size();
      in.host.changes().put(keys::tenant(state_.id), record::encode(*row_));
    }
    return progress::again();
  };
  return after_outbox({name, run, reads, true});
}

/// The node's own requests may have made a conversation behind the walk.
job_step tenant_keeper::repeat_unless_empty(std::string_view first_step) {
  auto reads = [this](const record::job&) { return first_entries(); };
  auto run = [first_step](step_input in) {
    return std::ranges::all_of(in.found, &std::vector<row>::empty) ? progress::next_step()
                                                                   : progress::go_to(first_step);
  };
  return {"check that nothing is left", run, reads, true};
}

/// All results are empty if the tenant has no users or conversations.
std::vector<query> tenant_keeper::first_entries() const {
  using enum keys::entry_kind;
  std::vector<query> result;
  for (auto kind : {room, chat, guest, user})
    std::ranges::copy(spread_page::queries(keys::entries_prefix(state_.id, kind), {}, 1),
                      std::back_inserter(result));
  return result;
}

void tenant_keeper::order_end_of_usage(job_host& host) const {
  if (state_.format >= record::format_with_lifecycle)
    host.order(
      {.order = {record::job_order::verb::end_usage, row_->name}, .ordered = all_shard_keepers()});
}

void tenant_keeper::end_stages(job_host& host) {
  row_->metered = state_.format >= record::format_with_lifecycle;
  row_->stage = record::tenant_stage::none;
  row_->after = {};
  host.changes().put(keys::tenant(state_.id), record::encode(*row_));
  jobs_.when_durable([this] { start_jobs(); });
}

void tenant_keeper::erase_own_rows(job_host& host) {
  auto& change = host.changes();
  for (uint8_t action = 0; action < wire::word_actions; ++action)
    change.erase(keys::words(state_.id, action));
  change.erase(keys::words_version(state_.id));
  change.erase(keys::tenant(state_.id));
  change.put(keys::tenant_tombstone(state_.id), record::encode(record::counter{1}));
  has_tombstone_ = true;
  state_.mark_for_purge(change);
  io_.put_event(event_type::tenant_deleted, {}, {}, row_->name);
  row_.reset();
  jobs_.when_durable([this] {
    expire_copies();
    start_jobs();
  });
}

} // namespace parley::core
