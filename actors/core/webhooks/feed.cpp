#include "actors/core/webhooks/feed.hpp"

#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

feed::feed(const webhook& hook, dispatcher_io& io)
    : hook_(hook), io_(io), backlog_(hook.id, io, [this](events_wait x) { add(std::move(x)); }) {
  for (uint8_t i = 0; i < shard_count; ++i)
    backlog_.mark({i});
}

void feed::follow(const webhook& hook) {
  if (hook == hook_)
    return;
  hook_ = hook;
  receiver_ = {}; // The change may be the cure.
  batch_bytes_ = limits::webhook_batch_bytes;
  if (hook_.off)
    drop_queue();
}

void feed::recover() {
  if (std::exchange(receiver_, {}).fails())
    io_.out->news.push_back({hook_.id, {}});
}

// -- the queue ------------------------------------------------------------------------------

bool feed::is_paused() const noexcept {
  return hook_.off || io_.now.steady < receiver_.try_at();
}

/// Of tickets or requests. One is enough to find out whether a receiver still fails.
size_t feed::limit(size_t usual) const noexcept {
  return receiver_.fails() ? 1 : usual;
}

void feed::add(events_wait x) {
  auto is_stale = x.asked && x.in && !backlog_.settle(x.source);
  if (is_stale || count_of(x) == 0)
    return;
  ticket_id id{x.source, x.letter};
  if (auto at = tickets_.find(id); at != tickets_.end()) {
    auto& known = at->second;
    known.again = known.busy || known.alone;
    if (!known.again) {
      queued_events_ += count_of(x) - count_of(known.what);
      known.what = std::move(x);
    }
  } else if (is_paused()
             || (!x.asked && x.letter == 0 && tickets_.size() >= limit(limits::webhook_sources))) {
    backlog_.mark(shard_of(x.source));
  } else {
    tickets_.emplace(id, ticket{std::move(x)});
    enqueue(id);
  }
}

void feed::enqueue(const ticket_id& id, bool first) {
  if (is_paused())
    return drop(id);
  auto& x = tickets_.at(id);
  x.busy = false;
  x.queued_at = io_.now.steady;
  queued_events_ += count_of(x.what);
  queue_.insert(first ? queue_.begin() : queue_.end(), id);
}

void feed::drop(const ticket_id& id) {
  backlog_.mark(shard_of(id.first));
  tickets_.erase(id);
}

void feed::drop_queue() {
  for (auto& id : std::exchange(queue_, {}))
    drop(id);
  queued_events_ = 0;
}

/// The nodes share the requests as they share the shards.
bool feed::may_begin() const noexcept {
  auto share = std::max<size_t>(limits::webhook_requests * io_.led.count() / shard_count, 1);
  return !queue_.empty() && requests_ < limit(share);
}

std::chrono::microseconds feed::deadline() const {
  if (is_paused())
    return hook_.off ? never : receiver_.try_at();
  if (!may_begin())
    return never;
  auto& first = tickets_.at(queue_.front());
  auto is_urgent = queued_events_ >= limits::webhook_batch_events || first.alone;
  return is_urgent ? first.queued_at : first.queued_at + limits::webhook_gather;
}

/// The backlog fills the queue beyond where rooms are let in by themselves, so those that were
/// left out come before those that have had a turn.
void feed::go_on() {
  while (deadline() <= io_.now.steady)
    begin();
  if (!is_paused() && tickets_.size() < limit(limits::webhook_sources + 1))
    backlog_.go_on();
}

// -- a request ------------------------------------------------------------------------------

void feed::begin() {
  auto made = std::make_shared<request>();
  std::vector<events_wait> waiting;
  for (size_t events = 0; !queue_.empty();) {
    auto& next = tickets_.at(queue_.front());
    auto count = count_of(next.what);
    auto weight = next.alone ? limits::webhook_batch_events : count;
    if (events != 0 && events + weight > limits::webhook_batch_events)
      break;
    events += weight;
    queued_events_ -= count;
    next.busy = true;
    next.again = false;
    waiting.push_back(next.what);
    made->parts.push_back({queue_.front()});
    queue_.pop_front();
  }
  ++requests_;
  read_event_rows(io_, hook_, waiting, [this, made](const event_rows& rows) { send(made, rows); });
}

void feed::send(const request_ptr& x, const event_rows& rows) {
  if (!rows.is_whole)
    backlog_.rest();
  auto alone = tickets_.at(x->parts.front().id).alone;
  event_batch batch{io_.now.wall, alone ? 1 : limits::webhook_batch_events,
                    hook_.url == listener_url ? limits::listener_batch_bytes : batch_bytes_,
                    io_.restored};
  std::vector<part> read;
  for (auto found = rows.found.begin(); auto& each : x->parts) {
    auto& own = *found++;
    if (own.empty() || is_paused()) {
      drop(each.id);
      continue;
    }
    each.taken = take_events(hook_, rows.context, tickets_.at(each.id).what, own, batch);
    read.push_back(std::move(each));
  }
  x->parts = std::move(read);
  x->events = batch.size();
  x->last = batch.last();
  if (x->events == 0) {
    --requests_;
    return settle(*x, 0);
  }
  auto body = batch.finish();
  x->bytes = body.size();
  io_.post(hook_, std::move(body), [this, x](const http_result& result) { answered(*x, result); });
}

void feed::answered(const request& x, const http_result& result) {
  --requests_;
  io_.meters.took(&webhook_figures::requests, result.took);
  auto whose = blame_for(result.status);
  if (whose == blame::receiver)
    return fail(x, result);
  if (whose == blame::event)
    return x.events == 1 ? give_up(x, result.status) : split(x, result.status);
  recover();
  io_.meters.add(&webhook_figures::delivered, x.events);
  settle(x, 0);
}

/// Sends the events again: in smaller batches if the size was refused, else one by one.
void feed::split(const request& x, uint16_t status) {
  constexpr uint16_t too_large = 413;
  auto halves = status == too_large && x.bytes / 2 >= limits::webhook_batch_bytes_least;
  if (halves)
    batch_bytes_ = std::min(batch_bytes_, x.bytes / 2);
  for (auto& each : x.parts) {
    tickets_.at(each.id).alone = !halves;
    enqueue(each.id, true);
  }
}

/// Makes a dead letter of the one event. A letter that is refused again says nothing new about the
/// receiver.
void feed::give_up(const request& x, uint16_t status) {
  io_.meters.add(&webhook_figures::refused);
  auto is_letter = [](const part& y) { return y.id.second != 0; };
  if (std::ranges::none_of(x.parts, is_letter) && receiver_.refuses_everything())
    pause({.trouble = "status " + std::to_string(status)
                      + " for every event; check the receiver's secret and clock"});
  settle(x, status);
}

void feed::pause(const http_result& why) {
  if (!receiver_.fails())
    io_.out->news.push_back({hook_.id, why.in_words()});
  receiver_.failed(why, io_.now.steady, random_number());
  drop_queue();
}

void feed::fail(const request& x, const http_result& result) {
  constexpr uint16_t gone = 410;
  io_.meters.add(&webhook_figures::retried, x.events);
  for (auto& each : x.parts)
    drop(each.id);
  pause(result);
  if (result.status == gone)
    io_.command({0}, change_webhook{change_webhook::verb::change,
                                    {.id = hook_.id, .off = true},
                                    change_webhook::off});
}

// -- what follows ---------------------------------------------------------------------------

/// `refused`: the status with which the receiver has refused its one event, or 0.
void feed::settle(const request& x, uint16_t refused) {
  for (auto& each : x.parts) {
    if (each.taken.lost != 0)
      io_.meters.add(&webhook_figures::lost, each.taken.lost);
    auto change = rows_after(each, x, refused);
    if (change.empty()) {
      finish(each.id, each.taken);
      continue;
    }
    io_.write(hook_.id, shard_of(each.id.first), std::move(change),
              [this, id = each.id, taken = each.taken](bool written) {
                if (written)
                  return finish(id, taken);
                drop(id);
                backlog_.rest();
              });
  }
}

effect feed::rows_after(const part& x, const request& of, uint16_t refused) const {
  auto& [source, letter] = x.id;
  effect result;
  stored_event dead{.type = of.last.type, .time = of.last.time, .timer = of.last.timer};
  for (auto& row : x.taken.rows) {
    result.erase(row.key);
    auto event = refused != 0 ? decode_stored_event(row.value.bytes()) : std::nullopt;
    if (event && event->time == of.last.time)
      dead = *std::move(event);
  }
  if (letter != 0 && !x.taken.more)
    result.erase(keys::dead_letter(source, hook_.id, letter));
  if (refused != 0 && source == of.last.source && (letter == 0 || letter == of.last.number)) {
    dead.status = refused;
    dead.refused = io_.now.wall;
    result.put(keys::dead_letter(source, hook_.id, of.last.number), encode(dead));
  }
  return result;
}

void feed::finish(const ticket_id& id, const events_taken& taken) {
  auto& x = tickets_.at(id);
  auto& what = x.what;
  auto is_in_room = what.in && what.letter == 0;
  if (is_in_room) {
    io_.order(what.source, {place_order::verb::told, taken.place});
    backlog_.settle(what.source); // An answer that is on its way would name what was just told.
  }
  auto has_moved = taken.place.seq != what.place.seq || taken.place.entry != what.place.entry;
  what.place = taken.place;
  if (what.in)
    what.in->from = std::max(what.in->from, what.place.seq);
  auto goes_on =
    is_in_room ? x.alone && taken.more && has_moved : taken.more || (x.again && what.letter == 0);
  x.alone = x.alone && taken.more;
  if (goes_on)
    enqueue(id);
  else
    tickets_.erase(id); // A room says what comes next.
}

} // namespace parley::core
