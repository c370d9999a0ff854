#include "actors/core/inbox/tenants/tenant_keeper.hpp"

#include "actors/core/inbox/erasing/erasing.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/limits/policy.hpp"

namespace parley::core {

namespace {

const complaint no_such_tenant{ec::not_found, "there is no such tenant"};

/// Backends of release 0.4.0 wait for this code to learn that a deletion has ended.
const complaint no_tenant_to_show{ec::no_request, "there is no such tenant"};

const complaint is_being_deleted{ec::locked, "the tenant is being deleted"};

} // namespace

void tenant_keeper::when_known(std::function<void()> then) {
  state_.use();
  if (own_)
    return then();
  io_.load(
    {query::of_row(keys::tenant(state_.id)), query::of_row(keys::words_version(state_.id))},
    [this, then = std::move(then)](const rows& found) {
      if (!own_) {
        own_ = std::make_unique<own>();
        for (auto& x : found.results[0])
          own_->row = record::decode<record::tenant>(x.value.bytes());
        for (auto& x : found.results[1])
          own_->words_version =
            record::decode<record::counter>(x.value.bytes()).value_or(record::counter{}).value;
      }
      then();
    });
}

record::tenant& tenant_keeper::made(std::string_view name) {
  if (!own_->row) {
    own_->row = {std::string{name}, state_.now.wall};
    own_->row->metered = state_.format >= record::format_with_lifecycle;
  }
  return *own_->row;
}

bool tenant_keeper::is_deleting() const noexcept {
  return own_->row && own_->row->state == wire::tenant_state::deleting;
}

void tenant_keeper::expire_copies() const {
  if (state_.policies != nullptr)
    state_.policies->expire(state_.id);
}

// -- the tenant -------------------------------------------------------------------------------

void tenant_keeper::decide(const waiting_request& x, const wire::put_tenant& body) {
  when_known([this, x, body] {
    if (is_deleting())
      return io_.refuse(x, is_being_deleted);
    if (body.delete_after_days > limits::tenant_deletion_days)
      return io_.refuse(x, {ec::malformed, "'delete_after_days' must be at most "
                                             + std::to_string(limits::tenant_deletion_days)});
    std::chrono::microseconds delay = std::chrono::days{body.delete_after_days};
    auto is_scheduled = delay.count() != 0;
    if (is_scheduled && state_.format < record::format_with_lifecycle)
      return io_.refuse(x, {ec::unsupported, "'delete_after_days' needs 0.5.0 on all nodes"});
    made(body.tenant);
    change_state(x,
                 body.suspended || is_scheduled ? wire::tenant_state::suspended
                                                : wire::tenant_state::active,
                 is_scheduled ? state_.now.trusted() + delay.count() : 0);
  });
}

void tenant_keeper::decide(const waiting_request& x, const wire::get_tenant&) {
  when_known([this, x] {
    own_->row ? io_.answer_from_memory(x, shown_tenant(*own_->row))
              : io_.refuse(x, no_tenant_to_show);
  });
}

void tenant_keeper::decide(const waiting_request& x, const wire::delete_tenant&) {
  when_known([this, x] {
    own_->row ? change_state(x, wire::tenant_state::deleting) : io_.refuse(x, no_tenant_to_show);
  });
}

void tenant_keeper::execute(uint64_t ticket, const suspend_tenant&) {
  when_known([this, ticket] {
    auto answer = [this, ticket] { state_.out->outcomes.push_back({ticket, ec::none}); };
    if (!own_->row || own_->row->state != wire::tenant_state::active)
      return io_.commit({}, answer);
    enter(wire::tenant_state::suspended);
    commit_row(true, nullptr, answer);
  });
}

void tenant_keeper::enter(wire::tenant_state to) {
  auto& row = *own_->row;
  row.state = to;
  std::chrono::microseconds waits =
    is_deleting() ? limits::tenant_deletion_waits : limits::tenant_suspension_waits;
  ++own_->changes;
  row.stage =
    to == wire::tenant_state::active ? record::tenant_stage::none : record::tenant_stage::shut_out;
  row.not_before = state_.now.trusted() + waits.count();
  row.after = {};
  row.delete_at = 0;
}

void tenant_keeper::change_state(const waiting_request& x, wire::tenant_state to,
                                 time_us delete_at) {
  auto& row = *own_->row;
  auto has_new_job = row.state != to || (row.delete_at == 0 && delete_at != 0);
  if (row.state != to)
    enter(to);
  row.delete_at = delete_at;
  commit_row(has_new_job && to != wire::tenant_state::active, &x,
             [this, x, then = row] { io_.answer(x, shown_tenant(then)); });
}

/// A job needs an outbox row that reminds of it. `x` hears of a failure.
void tenant_keeper::commit_row(bool has_new_job, const waiting_request* x,
                               std::function<void()> then) {
  std::vector<record::outbox> reminder;
  if (has_new_job) {
    reminder.emplace_back().order = {record::tenant_order::verb::go_on, own_->row->name};
    reminder.back().ordered = {state_.id};
  }
  effect change;
  change.put(keys::tenant(state_.id), record::encode(*own_->row));
  auto finish = [this, tell = put_outbox(state_, std::move(reminder), change),
                 then = std::move(then)] {
    tell();
    expire_copies();
    then();
  };
  x != nullptr ? io_.commit_for(*x, std::move(change), finish)
               : io_.commit(std::move(change), finish);
}

void tenant_keeper::take(const tenant_news& x) {
  when_known([this, x] {
    if (x.what.what == record::tenant_order::verb::go_on) {
      auto is_same = [&x](auto& y) { return y.version == x.confirms.version; };
      if (std::ranges::none_of(own_->reminders, is_same))
        own_->reminders.push_back(x.confirms);
      return go_on();
    }
    effect change;
    if (!own_->row)
      change.put(keys::tenant(state_.id), record::encode(made(x.what.tenant)));
    io_.commit(std::move(change), [this, done = x.confirms] {
      state_.out->tell_relay(shard_of(done.conversation), done);
    });
  });
}

// -- usage and quotas -------------------------------------------------------------------------

/// Returns true if a job begins.
bool tenant_keeper::begin_metering() {
  auto& row = *own_->row;
  if (row.metered || row.stage != record::tenant_stage::none)
    return false;
  row.stage = record::tenant_stage::shut_out;
  row.after = {};
  return true;
}

void tenant_keeper::decide(const waiting_request& x, const wire::put_quotas& body) {
  when_known([this, x, body] {
    if (is_deleting())
      return io_.refuse(x, is_being_deleted);
    if (!own_->row)
      return io_.refuse(x, no_such_tenant);
    if (body.quotas.messages_per_minute > limits::quota_messages_per_minute)
      return io_.refuse(x, {ec::malformed, "'max_messages_per_minute' must be at most "
                                             + std::to_string(limits::quota_messages_per_minute)});
    own_->row->quotas = body.quotas;
    commit_row(begin_metering(), &x,
               [this, x, then = *own_->row] { io_.answer(x, shown_tenant(then)); });
  });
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

void tenant_keeper::report_usage(std::string_view text,
                                 std::function<void(const complaint&, const usage_report*)> then) {
  auto which = text.empty() ? month::of(state_.now.trusted()) : month::read(text);
  if (!which)
    return then({ec::malformed, std::string{month_form}}, nullptr);
  when_known([this, which, then = std::move(then)] {
    if (!own_->row)
      return then(no_such_tenant, nullptr);
    if (begin_metering())
      commit_row(true, nullptr, [] {});
    read_usage(io_, tenant_tag(own_->row->name), which->first,
               [this, which, then, tenant = *own_->row](const auto& sums) {
                 if (!sums)
                   return then(usage_unknown, nullptr);
                 usage_report report{tenant, *which, day_of(state_.now.trusted()), *sums};
                 then(ec::none, &report);
               });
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
  when_known([this, x, body] {
    if (is_deleting())
      return io_.refuse(x, is_being_deleted);
    own_->words_version = std::max(own_->words_version + 1, static_cast<uint64_t>(state_.now.wall));
    effect change;
    if (auto at = keys::words(state_.id, static_cast<uint8_t>(body.action)); body.lines.empty())
      change.erase(at);
    else
      change.put(at, record::encode(record::words{std::string{body.lines}}));
    if (body.type.empty() && !own_->row)
      change.put(keys::tenant(state_.id), record::encode(made(x.from->tenant)));
    change.put(keys::words_version(state_.id),
               record::encode(record::counter{own_->words_version}));
    io_.commit_for(x, std::move(change), [this, x] {
      expire_copies();
      io_.answer(x, wire::done{});
    });
  });
}

void tenant_keeper::decide(const waiting_request& x, const wire::ask_words& body) {
  io_.load({query::of_row(keys::words(state_.id, static_cast<uint8_t>(body.action)))},
           [this, x](const rows& found) {
             record::words list;
             for (auto& row : found.results[0])
               list = record::decode<record::words>(row.value.bytes()).value_or(list);
             io_.answer_from_memory(x, wire::listed_words{list.lines});
           });
}

} // namespace parley::core
