#include "actors/core/webhooks/pulled_feed.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>

namespace parley::core {

namespace {

/// While a shard reads or a room decides.
constexpr std::chrono::microseconds lease_asked_for = 2 * limits::webhook_shard_within;

} // namespace

pulled_feed::pulled_feed(const webhook& hook, dispatcher_io& io)
    : hook_(hook), io_(io), backlog_(hook.id, io, [this](events_wait x) { add(std::move(x)); }) {
  for (uint8_t i = 0; i < shard_count; ++i)
    backlog_.mark({i});
}

// -- what waits -----------------------------------------------------------------------------

/// A room announces nothing while it holds a lease. The rows of a person are read again after one.
void pulled_feed::add(events_wait x) {
  auto is_stale = x.asked && x.in && !backlog_.settle(x.source);
  if (is_stale || count_of(x) == 0)
    return;
  if (auto held = leases_.find(x.source); held != leases_.end()) {
    held->second.again = !x.in;
    if (!x.in || !held->second.is_granted)
      return;
    leases_.erase(held);
  }
  auto source = x.source;
  if (!x.asked && !waiting_.contains(source) && waiting_.size() >= limits::webhook_sources)
    backlog_.mark(shard_of(source));
  else if (waiting_.insert_or_assign(source, std::move(x)).second)
    queue_.push_back(source);
}

bool pulled_feed::can_serve() const noexcept {
  return !workers_.empty() && !queue_.empty() && leases_.size() < limits::feed_leases && !hook_.off;
}

void pulled_feed::go_on() {
  expire();
  std::erase_if(workers_, [](const worker& x) { return x.from->end.gone(); });
  while (can_serve()) {
    auto next = std::move(workers_.front());
    workers_.pop_front();
    serve(std::move(next));
  }
  std::erase_if(workers_, [this](const worker& x) {
    if (io_.now.steady >= x.until)
      answer(x, {});
    return io_.now.steady >= x.until;
  });
  if (io_.now.steady < used_until_ && waiting_.size() <= limits::webhook_sources)
    backlog_.go_on();
}

pulled_feed::time pulled_feed::deadline() const {
  auto first = std::ranges::min_element(workers_, {}, &worker::until);
  return first == workers_.end() ? never : first->until;
}

// -- a pull ---------------------------------------------------------------------------------

void pulled_feed::take(const worker_request& x) {
  auto asked = std::get_if<wire::pull>(&x.what);
  if (asked == nullptr)
    return settle(x, std::get<worker_request::settlement>(x.what));
  if (workers_.size() >= limits::feed_workers)
    return answer(x, wire::make_error(ec::overloaded));
  auto now = io_.now.steady;
  used_until_ = now + limits::feed_unused_after;
  time most = io_.led.all() ? time{limits::feed_wait} : time{limits::feed_wait_in_turn};
  workers_.push_back({x.from, x.number,
                      asked->lease == 0 ? limits::feed_lease : std::chrono::seconds{asked->lease},
                      asked->limit == 0 ? limits::feed_batches : asked->limit, now,
                      now + std::min<time>(most, std::chrono::milliseconds{asked->wait_ms})});
}

void pulled_feed::serve(worker x) {
  std::vector<events_wait> taken;
  for (; !queue_.empty() && taken.size() < x.limit && leases_.size() < limits::feed_leases;
       queue_.pop_front()) {
    auto next = waiting_.extract(queue_.front());
    if (!io_.led[shard_of(next.key()).value])
      continue;
    leases_[next.key()] = {random_number(), io_.now.trusted() + lease_asked_for.count()};
    taken.push_back(std::move(next.mapped()));
  }
  if (taken.empty())
    return workers_.push_front(std::move(x));
  read_event_rows(
    io_, hook_, taken,
    [this, taken, made = std::make_shared<serving>(serving{std::move(x)})](const event_rows& rows) {
      offer(made, taken, rows);
      finish(made);
    });
}

void pulled_feed::offer(const serving_ptr& x, const std::vector<events_wait>& waiting,
                        const event_rows& rows) {
  if (!rows.is_whole)
    backlog_.rest();
  for (size_t i = 0, bytes = 0; i < waiting.size(); ++i) {
    auto& what = waiting[i];
    auto at = leases_.find(what.source);
    if (at == leases_.end())
      continue;
    if (rows.found[i].empty() || bytes >= limits::feed_pull_bytes) {
      end_lease(at);
      continue;
    }
    event_batch batch{io_.now.wall, limits::webhook_batch_events, limits::webhook_batch_bytes,
                      io_.restored};
    auto taken = take_events(hook_, rows.context, what, rows.found[i], batch);
    auto& held = at->second;
    for (auto& row : taken.rows)
      held.rows.push_back(row.key);
    io_.meters.add(&webhook_figures::lost, taken.lost);
    if (batch.size() == 0) {
      pass_over(what, taken);
      continue;
    }
    io_.meters.add(&webhook_figures::delivered, batch.size());
    auto& next = taken.place;
    held.batch = {
      feed_cursor{what.source, held.id, what.in ? next.seq : 0, next.entry, next.since}.bytes(),
      batch.finish_list()};
    bytes += held.batch.second.size();
    held.asked_for = x;
    ++x->open;
    auto wanted = what.place;
    wanted.lease = held.id;
    wanted.leased_until = io_.now.trusted() + x->to.lease.count();
    if (what.in)
      io_.order(what.source, {place_order::verb::lease, wanted});
    else
      take(lease_news{what.source, hook_.id, held.id, wanted.leased_until});
  }
}

/// The filters have dropped all these events, so no worker needs a lease.
void pulled_feed::pass_over(const events_wait& x, const events_taken& taken) {
  if (!x.in && !taken.rows.empty())
    return erase_rows(x.source, [](bool) {});
  if (leases_.extract(x.source).mapped().again)
    add({.source = x.source, .place = {hook_.id}});
  if (x.in) {
    io_.order(x.source, {place_order::verb::told, taken.place});
    backlog_.settle(x.source); // An answer that is on its way would name what was just told.
  }
}

void pulled_feed::take(const lease_news& x) {
  auto at = leases_.find(x.source);
  if (at == leases_.end() || at->second.id != x.lease)
    return;
  auto& held = at->second;
  auto asked_for = std::exchange(held.asked_for, nullptr);
  held.until = x.until;
  held.is_granted = true;
  if (x.until == 0)
    leases_.erase(at); // The room says what comes next.
  else if (asked_for)
    asked_for->batches.push_back(std::exchange(held.batch, {}));
  if (asked_for)
    finish(asked_for);
}

/// A pull that has got nothing waits again.
void pulled_feed::finish(const serving_ptr& x) {
  if (--x->open != 0)
    return;
  if (x->batches.empty() && io_.now.steady < x->to.until + limits::feed_overtime)
    workers_.push_front(x->to);
  else
    answer(x->to, x->batches);
}

void pulled_feed::answer(const worker& x,
                         const std::vector<std::pair<std::string, std::string>>& batches) {
  auto waited = std::chrono::ceil<std::chrono::milliseconds>(io_.now.steady - x.came_at);
  wire::feed_batches result{{}, io_.led.to_ullong(), static_cast<uint32_t>(waited.count())};
  for (auto& [cursor, events] : batches)
    result.batches.push_back({cursor, events});
  io_.out->answer(x.from->session, x.number, wire::encode_answer(x.number, std::move(result)));
}

void pulled_feed::answer(const worker_request& x, wire::server_body body) {
  io_.out->answer(x.from->session, x.number,
                  wire::encode(wire::server_frame{x.number, std::move(body)}));
}

// -- the end of a lease ---------------------------------------------------------------------

void pulled_feed::settle(const worker_request& x, const worker_request::settlement& what) {
  auto at = leases_.find(what.cursor.source);
  if (at == leases_.end() || at->second.id != what.cursor.lease)
    return answer(x, wire::make_error(ec::conflict, lease_is_over));
  if (what.keep.count() != 0) {
    at->second.until = io_.now.trusted() + time{what.keep}.count();
    return answer(x, wire::done{});
  }
  erase_rows(at->first, [this, x](bool written) {
    answer(x, written ? wire::server_body{wire::done{}} : wire::make_error(ec::retry));
  });
}

/// Erases the events of a person's lease, and then looks whether more have come.
void pulled_feed::erase_rows(event_source person, std::function<void(bool)> then) {
  auto& held = leases_.at(person);
  held.until = io_.now.trusted() + lease_asked_for.count();
  effect change;
  for (auto& at : held.rows)
    change.erase(at);
  io_.write(hook_.id, shard_of(person), std::move(change),
            [this, person, id = held.id, then = std::move(then)](bool written) {
              if (auto at = leases_.find(person); at != leases_.end() && at->second.id == id) {
                leases_.erase(at);
                add({.source = person, .place = {hook_.id}});
              }
              then(written);
            });
}

/// Its events are found again on the disk. A room announces them itself after a lease that it
/// granted.
void pulled_feed::end_lease(lease_map::iterator at) {
  auto ended = leases_.extract(at);
  auto& held = ended.mapped();
  if (!held.rows.empty())
    add({.source = ended.key(), .place = {hook_.id}});
  else if (!held.is_granted)
    backlog_.mark(shard_of(ended.key()));
  if (held.asked_for)
    finish(held.asked_for);
}

void pulled_feed::expire() {
  if (io_.now.steady < expired_at_ + limits::webhooks_looked_at_every)
    return;
  expired_at_ = io_.now.steady;
  for (auto at = leases_.begin(); at != leases_.end();)
    if (auto now = at++; now->second.until <= io_.now.trusted())
      end_lease(now);
}

} // namespace parley::core
