#include "node/dev/movable_clock.hpp"

#include "node/ask_node.hpp"
#include "schema/json/facts.hpp"
#include "schema/limits/development.hpp"
#include "schema/text/utc.hpp"

#include <caf/send.hpp>
#include <thread>

namespace parley {

status movable_clock::advance(std::chrono::microseconds by) {
  std::lock_guard guard{moving_};
  if (std::chrono::microseconds{skipped_time} + by > limits::skipped_time_max)
    return {ec::malformed, "the clock moves by at most "
                             + std::to_string(limits::skipped_time_max / std::chrono::days{1})
                             + " days in all"};
  for (auto left = by.count();;) {
    time_us next = 0;
    if (auto settled = settle(next); !settled.ok() || left == 0)
      return settled;
    auto step = std::clamp<time_us>(next - wall_clock(), 0, left);
    // Rooms are noted before they can fire, which moves their timers.
    if (auto read = find_next(wall_clock() + step, next); !read.ok())
      return read;
    left -= step;
    skipped_time += step;
    tick_all(step);
  }
}

void movable_clock::tick_all(time_us skipped) const {
  for (auto& shard : endpoint_->dir->shards)
    caf::anon_send(shard, tick{std::chrono::microseconds{skipped}});
}

/// A room that has finished may have added timers, so the rows are read once more after it.
status movable_clock::settle(time_us& next) {
  auto until = std::chrono::steady_clock::now() + limits::due_work_within;
  for (auto now = wall_clock(); !stopping_.stop_requested();) {
    if (auto read = find_next(now, next); !read.ok())
      return read;
    auto was_busy = next <= now || !due_rooms_.empty();
    if (next <= now || (!was_busy && has_waiting_events()))
      tick_all(0);
    else if (!was_busy)
      return {};
    else
      drop_finished_rooms();
    if (std::chrono::steady_clock::now() >= until)
      return {ec::internal, std::string{was_busy ? "timers" : "webhooks"} + " that were due at "
                              + in_utc(now) + " have not finished in time"};
    std::this_thread::sleep_for(limits::due_work_looked_at_every);
    now = wall_clock();
  }
  return {ec::retry, "the node stops"};
}

/// Finds the time of the first timer or note. An inbox keeps a due timer until its pushes are sent.
status movable_clock::find_next(time_us now, time_us& out) {
  out = INT64_MAX;
  auto take_timer = [this, now, &out](std::string_view key, std::string_view) {
    auto at = keys::time_of_timer(key);
    out = std::min(out, at);
    if (auto owner = keys::owner_of_timer(key);
        at <= now && std::holds_alternative<conversation_id>(owner))
      due_rooms_.insert(std::get<conversation_id>(owner));
    return at <= now;
  };
  auto take_note = [&out](std::string_view, std::string_view value) {
    if (auto x = record::decode<record::outbox>(value);
        x && (!x->note.empty() || !x->absence.users.empty()))
      out = std::min(out, x->note.due);
    return true;
  };
  auto rows = disk_.snapshot();
  auto result = disk_.condition();
  for (uint8_t i = 0; i < shard_count && result.ok(); ++i) {
    result = rows->scan(keys::timers({i}, 0, INT64_MAX), take_timer);
    if (result.ok())
      result = rows->scan(keys::outbox(shard_id{i}), take_note);
  }
  return result;
}

void movable_clock::drop_finished_rooms() {
  std::erase_if(due_rooms_, [this](conversation_id id) {
    auto room = facts_json(command_node(endpoint_, {id, inspect_state{}}));
    return room.empty()
           || (room["waiting_requests"] == 0 && room["appends_on_their_way"] == 0
               && room["reads_on_their_way"] == 0);
  });
}

/// Events of feeds, and of webhooks that are off or fail, wait for the app.
bool movable_clock::has_waiting_events() const {
  auto all = facts_json(command_node(endpoint_, {admin::every_shard{}, show_webhooks{}}));
  std::set<uint64_t> working;
  for (auto& x : all["webhooks"])
    if (x["state"] == "on" && !x.contains("pull"))
      working.insert(x["id"].get<uint64_t>());
  auto found = false;
  auto take_places = [&working, &found](std::string_view, std::string_view value) {
    for (auto& x : decode_places(value).value_or(std::vector<webhook_place>{}))
      found = found || working.contains(x.webhook.value);
    return !found;
  };
  auto take_event = [&working, &found](std::string_view key, std::string_view) {
    found = found || working.contains(keys::event_of(key).webhook.value);
    return !found;
  };
  for (uint8_t i = 0; i < shard_count && !found && !working.empty(); ++i)
    if (!disk_.scan(keys::webhook_places(shard_id{i}), take_places).ok()
        || !disk_.scan(keys::person_events(shard_id{i}), take_event).ok())
      return true;
  return found;
}

} // namespace parley
