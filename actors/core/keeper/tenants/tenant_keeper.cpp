#include "actors/core/keeper/tenants/tenant_keeper.hpp"

#include "actors/core/access/audit_events.hpp"
#include "actors/core/base/handlers.hpp"
#include "actors/core/jobs/orders.hpp"
#include "actors/core/policy/policy_view.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "actors/core/writer/word_lists.hpp"
#include "schema/limits/policy.hpp"
#include "schema/tenants.hpp"

#include <algorithm>

namespace parley::core {

namespace {

const complaint no_such_tenant{ec::not_found, "there is no such tenant"};

/// Backends of release 0.4.0 wait for this code to learn that a deletion has ended.
const complaint no_tenant_to_show{ec::no_request, "there is no such tenant"};
const complaint tenant_is_deleting{ec::locked, "the tenant is being deleted"};

enum first_result : uint8_t { tenant_result, version_result, receipt_result, tombstone_result };

template <class Record>
std::optional<Record> only_row_of(const std::vector<row>& found) {
  return found.empty() ? std::nullopt : record::decode<Record>(found.front().value.bytes());
}

/// Release 0.5.0 has not stored when the deletion was scheduled.
wire::deletion shown_schedule(const record::tenant& x) {
  std::chrono::microseconds delay = std::chrono::days{x.deletion_days};
  return {.state = wire::deletion_state::scheduled,
          .requested = x.deletion_days == 0 ? 0 : x.delete_at - delay.count(),
          .delete_at = x.delete_at};
}

} // namespace

tenant_keeper::tenant_keeper(writer_state& state, writer_io& io, writer_jobs& jobs)
    : state_(state), io_(io), jobs_(jobs),
      purge_(jobs.runner, record::job_order::verb::tenant_purged,
             {[this] { return receipt_; },
              [this](const record::erasure& x, effect& to) {
                receipt_ = x;
                to.put(keys::erasure_receipt(state_.id), record::encode(x));
              }}) {}

std::vector<query> tenant_keeper::first_queries() const {
  return {query::of_row(keys::tenant(state_.id)), query::of_row(keys::words_version(state_.id)),
          query::of_row(keys::erasure_receipt(state_.id)),
          query::of_row(keys::tenant_tombstone(state_.id))};
}

void tenant_keeper::load(const std::vector<std::vector<row>>& found) {
  row_ = only_row_of<record::tenant>(found[tenant_result]);
  words_version_ =
    only_row_of<record::counter>(found[version_result]).value_or(record::counter{}).value;
  receipt_ = only_row_of<record::erasure>(found[receipt_result]).value_or(record::erasure{});
  has_tombstone_ = !found[tombstone_result].empty();
}

bool tenant_keeper::decide(const waiting_request& x) {
  return x.what.body.visit([this, &x](auto& body) { return decided_by(*this, x, body); });
}

bool tenant_keeper::execute(const command& x) {
  return x.what->visit([this, &x](auto& what) { return executed_by(*this, x, what); });
}

void tenant_keeper::take(const inbox_event& event) {
  using enum record::job_order::verb;
  auto x = std::get_if<job_news>(&event);
  if (x == nullptr)
    return;
  if (x->what.what == announce) {
    effect change;
    if (!row_)
      change.put(keys::tenant(state_.id), record::encode(made(x->what.tenant)));
    return io_.commit(std::move(change), [this, done = x->confirms] { state_.confirm(done); });
  }
  if (x->what.what == tenant_purged) {
    purge_.take(x->what);
  } else if (std::ranges::count(reminders_, x->confirms.version, &outbox_confirmed::version) == 0) {
    reminders_.push_back(x->confirms);
    name_ = x->what.tenant;
  }
  start_jobs();
}

record::tenant& tenant_keeper::made(std::string_view name) {
  if (!row_) {
    row_ = {std::string{name}, state_.now.wall};
    row_->metered = state_.format >= record::format_with_lifecycle;
  }
  return *row_;
}

bool tenant_keeper::is_deleting() const noexcept {
  return row_ && row_->state == wire::tenant_state::deleting;
}

/// A bound key may have stayed logged in while its tenant was closed.
complaint tenant_keeper::why_closed_for(const origin& who) const {
  if (!who.bound || !row_ || row_->state == wire::tenant_state::active)
    return ec::none;
  return is_deleting() ? tenant_is_deleting : complaint{ec::locked, "the tenant is suspended"};
}

void tenant_keeper::expire_copies() const {
  if (state_.policies != nullptr)
    state_.policies->expire(state_.id);
}

// -- the tenant -------------------------------------------------------------------------------

void tenant_keeper::decide(const waiting_request& x, const wire::put_tenant& body) {
  if (is_deleting())
    return io_.refuse(x, tenant_is_deleting);
  if (body.delete_after_days != 0)
    return io_.refuse(x, {ec::malformed, "schedule a deletion with scheduleTenantDeletion"});
  auto& row = made(body.tenant);
  if (row.delete_at != 0 && body.suspended == false)
    return io_.refuse(x, {ec::conflict, "the tenant is scheduled for deletion; cancel that first, "
                                        "with DELETE /v1/tenants/TENANT/deletion"});
  auto is_suspended = body.suspended.value_or(row.state == wire::tenant_state::suspended);
  row.was_suspended = body.suspended.value_or(row.was_suspended);
  change_state(x, is_suspended ? wire::tenant_state::suspended : wire::tenant_state::active,
               row.delete_at);
}

void tenant_keeper::decide(const waiting_request& x, const wire::schedule_tenant_deletion& body) {
  auto days = body.after_days;
  if (days == 0 || days > limits::tenant_deletion_days)
    return io_.refuse(
      x, {ec::malformed,
          "'after_days' must be at "
            + (days == 0 ? "least 1" : "most " + std::to_string(limits::tenant_deletion_days))});
  if (row_)
    return schedule_deletion(x, days);
  // A tenant's first user or room is answered before the order that makes this row arrives.
  auto schedule_if_used = [this, x, name = body.tenant, days](const rows& found) {
    if (found.code != ec::none)
      return io_.refuse(x, found.code);
    if (!row_ && std::ranges::all_of(found.results, &std::vector<row>::empty))
      return io_.refuse(x, no_such_tenant);
    made(name);
    schedule_deletion(x, days);
  };
  io_.load_elsewhere(first_entries(), schedule_if_used, true);
}

void tenant_keeper::schedule_deletion(const waiting_request& x, uint32_t days) {
  if (is_deleting())
    return io_.refuse(x, tenant_is_deleting);
  auto delete_at = row_->delete_at;
  if (delete_at == 0)
    row_->was_suspended = row_->state == wire::tenant_state::suspended;
  if (std::exchange(row_->deletion_days, days) != days || delete_at == 0)
    delete_at = state_.now.trusted() + std::chrono::microseconds{std::chrono::days{days}}.count();
  change_state(x, wire::tenant_state::suspended, delete_at);
}

/// A repeat finds no schedule, and changes nothing.
void tenant_keeper::decide(const waiting_request& x, const wire::cancel_tenant_deletion&) {
  if (!row_ || is_deleting())
    return io_.refuse(x, row_ ? tenant_is_deleting : no_such_tenant);
  if (row_->delete_at == 0)
    return io_.answer_from_memory(x, shown_tenant(*row_));
  change_state(x, row_->was_suspended ? wire::tenant_state::suspended : wire::tenant_state::active);
}

void tenant_keeper::decide(const waiting_request& x, const wire::get_tenant&) {
  row_ ? io_.answer_from_memory(x, shown_tenant(*row_)) : io_.refuse(x, no_tenant_to_show);
}

void tenant_keeper::decide(const waiting_request& x, const wire::delete_tenant&) {
  row_ ? change_state(x, wire::tenant_state::deleting) : io_.refuse(x, no_tenant_to_show);
}

void tenant_keeper::execute(uint64_t ticket, const suspend_tenant&) {
  auto answer = [this, ticket] { state_.out->outcomes.push_back({ticket, ec::none}); };
  if (!row_ || row_->state != wire::tenant_state::active)
    return io_.commit({}, answer);
  effect change;
  enter(wire::tenant_state::suspended, change);
  commit_row(std::move(change), true, nullptr, answer);
}

/// The receipt of an earlier tenant of this name keeps a purge that is still pending.
void tenant_keeper::enter(wire::tenant_state to, effect& change) {
  auto& row = *row_;
  row.state = to;
  std::chrono::microseconds waits =
    is_deleting() ? limits::tenant_deletion_waits : limits::tenant_suspension_waits;
  row.stage =
    to == wire::tenant_state::active ? record::tenant_stage::none : record::tenant_stage::shut_out;
  row.not_before = state_.now.trusted() + waits.count();
  row.after = {};
  row.delete_at = 0;
  for (auto kind : {record::job_kind::suspend_tenant, record::job_kind::count_usage})
    jobs_.runner.cancel(kind, change);
  if (!is_deleting() || state_.format < record::format_with_jobs)
    return;
  if (needs_purge(receipt_))
    purge_.request(state_.now.wall, change);
  else
    receipt_ = {.step = receipt_.step};
  receipt_.deletion = state_.now.wall;
  change.put(keys::erasure_receipt(state_.id), record::encode(receipt_));
}

void tenant_keeper::change_state(const waiting_request& x, wire::tenant_state to,
                                 time_us delete_at) {
  auto& row = *row_;
  auto has_new_job = row.state != to || (row.delete_at == 0 && delete_at != 0);
  effect change;
  if (row.state != to)
    enter(to, change);
  row.delete_at = delete_at;
  commit_row(std::move(change), has_new_job && to != wire::tenant_state::active, &x,
             [this, x, then = row] {
               if (std::holds_alternative<wire::schedule_tenant_deletion>(x.what.body))
                 io_.answer(x, shown_schedule(then));
               else
                 io_.answer(x, shown_tenant(then));
             });
}

/// A job needs an outbox row that reminds of it. `x` is audited, and hears of a failure.
void tenant_keeper::commit_row(effect change, bool has_new_job, const waiting_request* x,
                               std::function<void()> then) {
  std::vector<record::outbox> reminder;
  if (has_new_job)
    reminder.push_back(
      order_for(state_.id, record::job_order::verb::go_on, row_ ? row_->name : name_));
  if (row_)
    change.put(keys::tenant(state_.id), record::encode(*row_));
  auto finish = [this, tell = put_outbox(state_, std::move(reminder), change),
                 then = std::move(then)] {
    tell();
    expire_copies();
    then();
  };
  x != nullptr ? io_.commit_for(*x, io_.audited(*x, std::move(change)), finish)
               : io_.commit(std::move(change), finish);
}

// -- erasure and its receipt ------------------------------------------------------------------

void tenant_keeper::decide(const waiting_request& x, const wire::erase_tenant& body) {
  if (!row_ && !has_tombstone_)
    return io_.refuse(x, no_such_tenant);
  erase(body.tenant, &x, [this, x] { io_.answer(x, shown_receipt()); });
}

void tenant_keeper::execute(uint64_t ticket, const repeat_tenant_erasure&) {
  auto answer = [this, ticket] { state_.out->outcomes.push_back({ticket, ec::none}); };
  row_ ? erase(row_->name, nullptr, answer) : io_.commit({}, answer);
}

void tenant_keeper::erase(std::string_view name, const waiting_request* x,
                          std::function<void()> then) {
  name_ = name;
  effect change;
  auto has_new_job = row_ && !is_deleting();
  if (has_new_job)
    enter(wire::tenant_state::deleting, change);
  if (!is_pending(receipt_)) {
    has_new_job = true;
    purge_.request(state_.now.wall, change);
  }
  commit_row(std::move(change), has_new_job, x, std::move(then));
}

void tenant_keeper::decide(const waiting_request& x, const wire::get_tenant_deletion&) {
  if (row_ && row_->delete_at != 0)
    return io_.answer_from_memory(x, shown_schedule(*row_));
  if (is_deleting() || has_tombstone_)
    return io_.answer_from_memory(x, shown_receipt());
  io_.refuse(x, row_ ? complaint{ec::not_found, "nobody has asked to delete this tenant"}
                     : no_such_tenant);
}

wire::deletion tenant_keeper::shown_receipt() const {
  using enum record::job_kind;
  return shown_deletion(receipt_, is_deleting(),
                        jobs_.runner.waits_for(is_deleting() ? delete_tenant : erase));
}

// -- usage and quotas -------------------------------------------------------------------------

/// Returns true if a job begins.
bool tenant_keeper::begin_metering() {
  if (row_->metered || row_->stage != record::tenant_stage::none)
    return false;
  row_->stage = record::tenant_stage::shut_out;
  row_->after = {};
  return true;
}

void tenant_keeper::decide(const waiting_request& x, const wire::put_quotas& body) {
  if (is_deleting())
    return io_.refuse(x, tenant_is_deleting);
  if (!row_)
    return io_.refuse(x, no_such_tenant);
  if (body.messages_per_minute > limits::quota_messages_per_minute)
    return io_.refuse(x, {ec::malformed, "'max_messages_per_minute' must be at most "
                                           + std::to_string(limits::quota_messages_per_minute)});
  auto& quotas = row_->quotas;
  quotas = {body.users.value_or(quotas.users), body.file_bytes.value_or(quotas.file_bytes),
            body.messages_per_minute.value_or(quotas.messages_per_minute)};
  commit_row({}, begin_metering(), &x,
             [this, x, then = *row_] { io_.answer(x, shown_tenant(then)); });
}

void tenant_keeper::decide(const waiting_request& x, const wire::get_usage& body) {
  report_usage(body.month, [this, x](const complaint& wrong, const usage_report* report) {
    report != nullptr ? io_.answer(x, report->shown()) : io_.refuse(x, wrong);
  });
}

void tenant_keeper::execute(uint64_t ticket, const show_usage& x) {
  report_usage(x.month, [this, ticket](const complaint& wrong, const usage_report* report) {
    state_.out->outcomes.push_back(
      {ticket, wrong.code, report != nullptr ? report->describe() : facts{}});
  });
}

/// The read of the usage also confirms that this node leads.
void tenant_keeper::report_usage(std::string_view text,
                                 std::function<void(const complaint&, const usage_report*)> then) {
  auto which = text.empty() ? month::of(state_.now.trusted()) : month::read(text);
  if (!which)
    return then({ec::malformed, std::string{month_form}}, nullptr);
  if (!row_)
    return io_.commit({}, [then = std::move(then)] { then(no_such_tenant, nullptr); });
  if (begin_metering())
    commit_row({}, true, nullptr, [] {});
  read_usage(io_, tenant_tag(row_->name), which->first,
             [this, which, then = std::move(then), tenant = *row_](const auto& sums) {
               if (!sums)
                 return then(usage_unknown, nullptr);
               usage_report report{tenant, *which, day_of(state_.now.trusted()), *sums};
               then(ec::none, &report);
             });
}

// -- word lists -------------------------------------------------------------------------------

/// The lists of a type that was deleted can still be emptied.
void tenant_keeper::decide(const waiting_request& x, const wire::put_words& body) {
  if (body.type.empty() || body.lines.empty())
    return put_words(x, body);
  io_.learn_settings([this, x, body](ec code) {
    if (code != ec::none)
      io_.refuse(x, code);
    else if (state_.settings
             && find_named(state_.settings->rights.room_types, body.type) != nullptr)
      put_words(x, body);
    else
      io_.refuse(x, no_such_type(body.type));
  });
}

/// The version is a time, so that the lists of a tenant that is made again have another one.
void tenant_keeper::put_words(const waiting_request& x, const wire::put_words& body) {
  if (auto wrong = is_deleting() ? tenant_is_deleting : why_closed_for(*x.from); wrong != ec::none)
    return io_.refuse(x, wrong);
  if (body.type.empty() && !row_ && has_tombstone_)
    return io_.refuse(x, tenant_was_deleted());
  words_version_ = std::max(words_version_ + 1, static_cast<uint64_t>(state_.now.wall));
  effect change;
  put_word_list(state_.id, body.action, body.lines, words_version_, change);
  if (body.type.empty() && !row_)
    change.put(keys::tenant(state_.id), record::encode(made(x.from->tenant)));
  io_.commit_for(x, io_.audited(x, std::move(change)), [this, x] {
    expire_copies();
    io_.answer(x, wire::done{});
  });
}

void tenant_keeper::decide(const waiting_request& x, const wire::ask_words& body) {
  if (auto wrong = why_closed_for(*x.from); wrong != ec::none)
    return io_.refuse(x, wrong);
  answer_word_list(io_, x, state_.id, body.action);
}

} // namespace parley::core
