#include "actors/io/outgoing_router.hpp"

#include "actors/actor_info.hpp"
#include "actors/carry.hpp"
#include "actors/io/multiplexer.hpp"
#include "actors/threads/prefetch.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/delivery.hpp"

#include <algorithm>
#include <utility>

namespace parley {

void outgoing_router_state::start(directory_ptr dir, size_t thread) {
  dir_ = std::move(dir);
  thread_ = &dir_->io_threads[thread];
  loop_ = dynamic_cast<multiplexer*>(&self->backend());
  self->delayed_send(self, limits::session_tick, tick{});
}

/// By session, so that a connection is written to once. Its parcels keep their order. News for
/// watchers comes last, so that it never overtakes the answer to a `watch`.
void outgoing_router_state::empty_queue() {
  thread_->outgoing.take(taken_);
  std::vector<std::pair<session_id, parcel*>> by_session;
  by_session.reserve(taken_.size());
  for (auto& x : taken_)
    if (!x.watched)
      by_session.emplace_back(x.to, &x);
  std::ranges::sort(by_session);
  for (auto at = by_session.begin(); at != by_session.end();) {
    auto& x = *at->second;
    if (++at != by_session.end() && at->first != x.to)
      if (auto next = thread_->sessions.find(at->first))
        prefetch(next->sink, limits::session_prefetch_bytes);
    flush_slowly(x.slow);
    hand_over(x);
  }
  if (by_session.size() != taken_.size())
    for (auto& x : taken_)
      if (x.watched)
        fan_out(x);
  flush_slowly(false);
  taken_.clear();
  if (taken_.capacity() > limits::mailbag_kept)
    taken_.shrink_to_fit();
}

/// A session that takes news at once does not change the board meanwhile.
void outgoing_router_state::fan_out(parcel& x) {
  auto watchers = thread_->watchers.of(x.watched->conversation);
  flush_slowly(watchers.size() >= limits::crowd_per_shard);
  for (auto& watcher : watchers) {
    x.to = watcher.session;
    if (auto session = thread_->sessions.find(x.to); session != nullptr && !session->sink->take(x))
      self->send(session->who, x);
  }
}

void outgoing_router_state::flush_slowly(bool yes) {
  if (loop_ != nullptr)
    loop_->flush_slowly(yes);
}

void outgoing_router_state::hand_over(parcel& x) {
  auto session = thread_->sessions.find(x.to);
  if (session != nullptr && !session->sink->take(x))
    self->send(session->who, std::move(x));
  else if (session == nullptr && x.login)
    detach_from_inbox(self, *dir_, x.login->user, x.to); // Gone before the answer was there.
}

template <class Message>
void outgoing_router_state::tell(session_id id, const Message& x) {
  if (auto session = thread_->sessions.find(id))
    self->send(session->who, x);
}

template <class Message>
void outgoing_router_state::tell_everybody(const Message& x) {
  for (auto id : thread_->sessions.all())
    tell(id, x);
}

void outgoing_router_state::tick_next_share() {
  self->delayed_send(self, limits::session_tick, tick{});
  if (!thread_->watchers.empty()) {
    actions leases;
    thread_->watchers.tick(steady_now_of(self), leases);
    carry(self, *dir_, {}, std::move(leases));
  }
  if (round_.empty()) {
    round_ = thread_->sessions.all();
    share_ = round_.size() / limits::session_tick_shares + 1;
  }
  for (size_t i = 0; i < share_ && !round_.empty(); ++i) {
    tell(round_.back(), tick{});
    round_.pop_back();
  }
}

void outgoing_router_state::tell_all(const unsure& x) {
  tell_everybody(x);
}

void outgoing_router_state::drain_all() {
  tell_everybody(drain{});
}

actors_report outgoing_router_state::show_sessions(const ask_actors& which) const {
  actors_report result;
  if (!which.is_for_all()) {
    if (auto session = thread_->sessions.find(which.session))
      result.items.push_back(session->sink->show());
    return result;
  }
  result.items.reserve(thread_->sessions.size());
  thread_->sessions.for_each(
    [&result](auto& session) { result.items.push_back(session.sink->show()); });
  return result;
}

outcome outgoing_router_state::show(const ask_session& x) const {
  auto session = thread_->sessions.find(x.id);
  return session == nullptr ? outcome{0, ec::unknown_user}
                            : outcome{0, ec::none, session->sink->describe()};
}

outgoing_router_actor::behavior_type
outgoing_router(broker_of<outgoing_router_actor, outgoing_router_state> self, directory_ptr dir,
                size_t thread) {
  self->state.start(std::move(dir), thread);
  return take_letters(
    self, [](auto self, caf::unit_t) { self->state.empty_queue(); },
    [](auto self, tick) { self->state.tick_next_share(); },
    [](auto self, const unsure& x) { self->state.tell_all(x); },
    [](auto self, const ask_actors& x) { answer_query(self, self->state.show_sessions(x)); },
    [](auto self, const ask_session& x) { answer_query(self, self->state.show(x)); },
    [](auto self, drain) { self->state.drain_all(); });
}

} // namespace parley
