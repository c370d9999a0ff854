#include "actors/storage/erasure_rounds.hpp"

#include "actors/admin_endpoint.hpp"
#include "actors/carry.hpp"
#include "actors/spawn.hpp"
#include "schema/admin/erasure_progress.hpp"
#include "schema/id_text.hpp"
#include "schema/limits/operators.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <utility>

namespace parley {

void erasure_rounds::take(directory& dir, erasure_job&& x) {
  auto subject = x.subject;
  if (auto known = current_.find(subject); known != current_.end() && known->second.step == x.step)
    return;
  if (waiting_.size() < limits::waiting_erasures)
    waiting_.insert_or_assign(subject, std::move(x));
  if (current_.empty())
    begin(dir);
}

/// The erasures of a stalled round come last, and those that do not fit are asked for again.
void erasure_rounds::begin(directory& dir) {
  auto stalled = std::exchange(current_, {});
  search_ = {};
  size_t files = 0;
  for (auto from : {&waiting_, &stalled})
    while (!from->empty() && files < limits::files_per_purge
           && current_.size() < limits::waiting_erasures) {
      auto& added = current_.insert(from->extract(from->begin())).position->second;
      files += added.files.size();
      search_.look_for(added);
    }
  stage_ = stage::searching;
  began_ = now_of(self_).wall;
  if (!current_.empty())
    search(dir);
}

void erasure_rounds::go_on(directory& dir) {
  switch (stage_) {
    case stage::searching:
      return search(dir);
    case stage::purging:
      return ask(dir);
    case stage::stalled:
      if (!waiting_.empty())
        return begin(dir);
      return now_of(self_).steady < stalled_until_ ? pause() : ask(dir);
  }
}

// -- searching --------------------------------------------------------------------------------

void erasure_rounds::search(directory& dir) {
  load next{map_group, load_token, search_.queries(), true};
  if (next.queries.empty())
    return purge_what_is_hidden(dir);
  auto reader = dir.reader_of(next, {});
  detail::send_home(self_, reader, std::move(next));
}

void erasure_rounds::take(directory& dir, const rows& found) {
  if (found.code != ec::none) {
    for (auto& [subject, x] : current_)
      report(dir, subject, "search", "a shard that does not answer");
    return pause();
  }
  search_.take(found.results);
  search(dir);
}

void erasure_rounds::purge_what_is_hidden(directory& dir) {
  purge_ = {.purge = random_number() | 1, .hidden = true};
  std::erase_if(current_, [this, &dir](const auto& x) {
    auto busy = search_.of(x.first).busy;
    report(dir, x.first, busy ? "search" : "purge", busy ? "an order of " + in_hex(busy) : "");
    return static_cast<bool>(busy);
  });
  for (auto& [subject, x] : current_)
    std::ranges::copy(x.files, std::back_inserter(purge_.unkept));
  stage_ = stage::purging;
  current_.empty() ? begin(dir) : ask(dir);
}

// -- purging ----------------------------------------------------------------------------------

void erasure_rounds::ask(directory& dir) {
  auto endpoint = dir.operators.load().lock();
  if (!endpoint)
    return pause();
  spawn_admin_query(
    self_->system(),
    {.bytes = admin::encode(admin::request{1, purge_}), .by = {"parleyd", admin::key_kind::full}},
    caf::actor_cast<asking_actor>(self_), std::move(endpoint));
}

/// Nodes remember a purge that has failed, so the next attempt needs another id.
void erasure_rounds::take(directory& dir, const frame& reply) {
  using progress = admin::erasure_progress;
  auto body = admin::decode_reply(reply).value_or(admin::reply{}).body;
  auto error = std::get_if<admin::error>(&body);
  if (error != nullptr && error->code == ec::storage_failed) {
    purge_.purge = random_number() | 1;
    return stall(dir, "a node that could not purge its disk");
  }
  auto answer = std::get_if<facts>(&body);
  auto now = answer != nullptr ? progress::from(*answer).value_or(progress{}) : progress{};
  if (now.state != progress::stage::erased)
    pause();
  else if (!now.away.empty())
    stall(dir, "node " + std::to_string(std::get<int64_t>(now.away.front().value)));
  else
    finish(dir);
}

void erasure_rounds::stall(directory& dir, const std::string& why) {
  for (auto& [subject, x] : current_)
    report(dir, subject, "purge", why);
  stage_ = stage::stalled;
  stalled_until_ = now_of(self_).steady + limits::erasure_retried_after;
  pause();
}

void erasure_rounds::finish(directory& dir) {
  std::vector<inbox_mail> to_writers;
  std::vector<room_mail> to_rooms;
  for (auto& [subject, x] : std::exchange(current_, {})) {
    auto& found = search_.of(subject);
    job_news purged{{}, {x.reply, {}, x.step, found.retained, found.holders}};
    if (x.reply == record::job_order::verb::conversation_purged)
      to_rooms.push_back({same_bits<conversation_id>(subject), std::move(purged)});
    else
      to_writers.push_back({subject, std::move(purged)});
    if (auto again = waiting_.find(subject);
        again != waiting_.end() && again->second.step <= x.step)
      waiting_.erase(again);
    dir.meters.jobs.remove({record::job_kind::purge, subject}, true);
  }
  detail::carry_mail<inbox_mails>(dir, to_writers);
  detail::carry_mail<room_mails>(dir, to_rooms);
  begin(dir);
}

/// The subject's own job counts the time without progress, and only knows that it waits for this.
void erasure_rounds::report(directory& dir, user_id subject, std::string_view step,
                            std::string waits_for) const {
  record::job cursor{.step = std::string{step}, .begun = began_, .progressed = began_};
  dir.meters.jobs.report({record::job_kind::purge, subject},
                         {in_hex(subject), {}, cursor, std::move(waits_for), true},
                         now_of(self_).wall);
}

void erasure_rounds::pause() {
  self_->delayed_send(self_, limits::erasure_asked_every, overdue{});
}

} // namespace parley
