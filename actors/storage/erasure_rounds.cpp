#include "actors/storage/erasure_rounds.hpp"

#include "actors/admin_endpoint.hpp"
#include "actors/carry.hpp"
#include "actors/spawn.hpp"
#include "schema/admin/erasure_progress.hpp"
#include "schema/limits/operators.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <utility>

namespace parley {

void erasure_rounds::take(directory& dir, erasure_job&& x) {
  auto user = x.confirms.user;
  if (auto known = current_.find(user); known != current_.end() && known->second.step == x.step)
    return;
  if (waiting_.size() < limits::waiting_erasures)
    waiting_.insert_or_assign(user, std::move(x));
  if (current_.empty())
    begin(dir);
}

/// The erasures of a stalled round come last, and those that do not fit are asked for again.
void erasure_rounds::begin(directory& dir) {
  auto stalled = std::exchange(current_, {});
  purge_ = {random_number() | 1};
  retained_ = {};
  for (auto from : {&waiting_, &stalled})
    while (!from->empty() && purge_.unkept.size() < limits::files_per_purge
           && current_.size() < limits::waiting_erasures) {
      auto& [user, added] = *current_.insert(from->extract(from->begin())).position;
      std::ranges::copy(added.files, std::back_inserter(purge_.unkept));
      retained_.look_for(user);
    }
  stage_ = stage::hiding;
  if (!current_.empty())
    go_on(dir);
}

void erasure_rounds::go_on(directory& dir) {
  switch (stage_) {
    case stage::hiding:
      return ask(dir, {});
    case stage::searching:
      return search(dir);
    case stage::purging:
      return ask(dir, purge_);
    case stage::stalled:
      if (!waiting_.empty())
        return begin(dir);
      return now_of(self_).steady < stalled_until_ ? pause() : ask(dir, purge_);
  }
}

void erasure_rounds::ask(directory& dir, const admin::ask_erasure& question) {
  auto endpoint = dir.operators.load().lock();
  if (!endpoint)
    return pause();
  spawn_admin_query(
    self_->system(),
    {.bytes = admin::encode(admin::request{1, question}), .by = {"parleyd", admin::key_kind::full}},
    caf::actor_cast<asking_actor>(self_), std::move(endpoint));
}

/// Nodes remember a purge that has failed, so the next attempt needs another id.
void erasure_rounds::take(directory& dir, const frame& reply) {
  using progress = admin::erasure_progress;
  auto body = admin::decode_reply(reply).value_or(admin::reply{}).body;
  auto error = std::get_if<admin::error>(&body);
  if (error != nullptr && error->code == ec::storage_failed && stage_ != stage::hiding) {
    purge_.purge = random_number() | 1;
    return stall();
  }
  auto answer = std::get_if<facts>(&body);
  auto now = answer != nullptr ? progress::from(*answer).value_or(progress{}) : progress{};
  if (stage_ == stage::hiding && now.state == progress::stage::hidden)
    search(dir);
  else if (now.state != progress::stage::erased)
    pause();
  else if (!now.away.empty())
    stall();
  else
    finish(dir);
}

void erasure_rounds::search(directory& dir) {
  load next{map_group, load_token, retained_.queries(), true};
  stage_ = next.queries.empty() ? stage::purging : stage::searching;
  if (next.queries.empty())
    return go_on(dir);
  auto reader = dir.reader_of(next, {});
  detail::send_home(self_, reader, std::move(next));
}

void erasure_rounds::take(directory& dir, const rows& found) {
  if (found.code != ec::none)
    return pause();
  retained_.take(found.results);
  search(dir);
}

void erasure_rounds::stall() {
  stage_ = stage::stalled;
  stalled_until_ = now_of(self_).steady + limits::erasure_retried_after;
  pause();
}

void erasure_rounds::finish(directory& dir) {
  std::vector<inbox_mail> mail;
  for (auto& [user, x] : std::exchange(current_, {})) {
    record::tenant_order purged{
      record::tenant_order::verb::account_purged, {}, x.step, retained_.of(user)};
    mail.push_back({user, tenant_news{x.confirms, std::move(purged)}});
  }
  detail::carry_mail<inbox_mails>(dir, mail);
  begin(dir);
}

void erasure_rounds::pause() {
  self_->delayed_send(self_, limits::erasure_asked_every, overdue{});
}

} // namespace parley
