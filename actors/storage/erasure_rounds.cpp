#include "actors/storage/erasure_rounds.hpp"

#include "actors/admin_endpoint.hpp"
#include "actors/carry.hpp"
#include "actors/spawn.hpp"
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

void erasure_rounds::begin(directory& dir) {
  question_ = {random_number() | 1};
  while (!waiting_.empty() && question_.unkept.size() < limits::files_per_purge) {
    auto& added = current_.insert(waiting_.extract(waiting_.begin())).position->second;
    std::ranges::copy(added.files, std::back_inserter(question_.unkept));
  }
  if (!current_.empty())
    ask(dir);
}

void erasure_rounds::ask(directory& dir) {
  auto endpoint = dir.operators.load().lock();
  if (!endpoint)
    return ask_after(limits::erasure_asked_every);
  spawn_admin_query(self_->system(),
                    {.bytes = admin::encode(admin::request{1, question_}),
                     .by = {"parleyd", admin::key_kind::full}},
                    caf::actor_cast<asking_actor>(self_), std::move(endpoint));
}

/// Nodes remember a purge that has failed, so the next attempt needs another id.
void erasure_rounds::take(directory& dir, const frame& reply) {
  auto body = admin::decode_reply(reply).value_or(admin::reply{}).body;
  auto said = std::get_if<facts>(&body);
  if (auto error = std::get_if<admin::error>(&body); error && error->code == ec::storage_failed) {
    question_.purge = random_number() | 1;
    return ask_after(limits::erasure_retried_after);
  }
  auto state = said != nullptr ? std::get_if<std::string>(&said->front().value) : nullptr;
  if (state == nullptr || *state != "erased")
    return ask_after(limits::erasure_asked_every);
  if (!std::ranges::find(*said, "away", &fact::name)->facts.empty())
    return ask_after(limits::erasure_retried_after);
  finish(dir);
}

void erasure_rounds::finish(directory& dir) {
  std::vector<inbox_mail> mail;
  for (auto& [user, x] : std::exchange(current_, {}))
    mail.push_back(
      {user, tenant_news{x.confirms, {record::tenant_order::verb::account_purged, {}, x.step}}});
  detail::carry_mail<inbox_mails>(dir, mail);
  begin(dir);
}

void erasure_rounds::ask_after(std::chrono::milliseconds time) {
  self_->delayed_send(self_, time, overdue{});
}

} // namespace parley
