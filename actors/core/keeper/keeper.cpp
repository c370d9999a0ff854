#include "actors/core/keeper/keeper.hpp"

#include "actors/core/access/authorize.hpp"
#include "actors/core/jobs/disk_policy.hpp"
#include "schema/assertion.hpp"
#include "schema/identity.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/engine.hpp"

#include <algorithm>

namespace parley::core {

keeper::keeper(keeper_id id, writer_id writer, uint64_t epoch)
    : state_(same_bits<user_id>(id), epoch), io_(state_, writer), jobs_(state_, io_) {
  if (state_.id == nobody_in(shard_of(id)))
    shard_ = std::make_unique<shard_keeper>(state_, io_, jobs_);
  else
    tenant_ = std::make_unique<tenant_keeper>(state_, io_, jobs_);
}

void keeper::start(moment now, actions& out) {
  begin_step(now, out);
  state_.use();
  auto queries = tenant_ ? tenant_->first_queries() : std::vector<query>{};
  auto reads_settings = reads_settings_ || shard_;
  if (reads_settings)
    queries.push_back(query::of_row(keys::settings(shard_of(state_.id))));
  io_.load_unconfirmed(std::move(queries), [this, reads_settings](const rows& found) {
    if (reads_settings)
      take_settings_row(found.results.back(), state_.settings, *state_.out);
    shard_ ? shard_->load(found.results.back()) : tenant_->load(found.results);
    is_loaded_ = true;
    for (auto& event : std::exchange(early_, {}))
      take(event);
  });
}

void keeper::begin_step(moment now, actions& out) {
  state_.now = now;
  state_.out = &out;
}

void keeper::end_step() {
  jobs_.go_on();
  while (auto done = io_.empty_commits()) {
    io_.take(*done);
    jobs_.go_on();
  }
}

void keeper::step(inbox_event event, moment now, actions& out) {
  begin_step(now, out);
  if (is_loaded_ || failed())
    take(event);
  else if (early_.size() < limits::backlog)
    early_.push_back(std::move(event));
  end_step();
}

void keeper::step(const committed& event, moment now, actions& out) {
  begin_step(now, out);
  io_.take(event);
  if (event.code != ec::none)
    fail(event.code);
  end_step();
}

void keeper::step(const rows& event, moment now, actions& out) {
  begin_step(now, out);
  if (failed() || !io_.expects(event))
    return;
  if (event.code != ec::none && !io_.may_fail(event))
    return fail(event.code);
  io_.take(event);
  end_step();
}

/// A failed keeper drops orders, which are repeated.
void keeper::take(inbox_event& event) {
  if (std::holds_alternative<tick>(event))
    return;
  state_.use();
  writer_io::reserve_scope reserve{io_,
                                   event.visit([](const auto& x) { return may_use_reserve(x); })};
  if (auto asked = std::get_if<requests>(&event))
    take(*asked);
  else if (auto given = std::get_if<command>(&event))
    take(*given);
  else if (!failed())
    shard_ ? shard_->take(event) : tenant_->take(event);
}

void keeper::take(const requests& x) {
  state_.out->time(stage::wait, x.read_at, state_.now.steady);
  for (auto& item : x.items) {
    waiting_request waiting{x.from, item};
    writer_io::reserve_scope reserve{io_, may_use_reserve(waiting)};
    if (failed())
      io_.refuse(waiting, state_.failure);
    else if (auto wrong = authorize_forwarded(*x.from, item.body); wrong != ec::none)
      io_.refuse(waiting, wrong);
    else if (!(shard_ ? shard_->decide(waiting) : tenant_->decide(waiting)))
      io_.refuse(waiting, ec::unsupported);
  }
}

void keeper::take(const command& x) {
  if (failed() || !(shard_ ? shard_->execute(x) : tenant_->execute(x)))
    state_.out->outcomes.push_back({x.ticket, failed() ? state_.failure : ec::unknown_user});
  io_.expect_outcome(x.ticket);
}

void keeper::fail(ec code) {
  state_.failure = code;
  io_.refuse_all(code);
  for (auto& event : std::exchange(early_, {}))
    take(event);
}

std::chrono::microseconds keeper::forgotten_at() const noexcept {
  return std::max(state_.last_used + limits::inbox_idle,
                  shard_ ? shard_->needed_until() : std::chrono::microseconds{});
}

std::chrono::microseconds keeper::next_deadline() const {
  return jobs_.runner.size() != 0 ? jobs_.runner.deadline() : forgotten_at();
}

bool keeper::idle(moment now) const {
  return is_loaded_ && io_.is_quiet() && jobs_.runner.size() == 0 && now.steady >= forgotten_at();
}

void keeper::check_invariants() const {
  if (!failed())
    io_.check_invariants();
  PARLEY_ASSERT(early_.empty() || (!is_loaded_ && early_.size() <= limits::backlog));
}

} // namespace parley::core
