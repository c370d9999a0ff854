#include "actors/threads/loop_runner.hpp"

#include "schema/limits.hpp"

#include <caf/io/network/default_multiplexer.hpp>

#include <algorithm>

#include <fcntl.h>

namespace parley {

namespace net = caf::io::network;

loop_runner::loop_runner(net::default_multiplexer& loop, scheduler& actors,
                         const outgoing_queue& output)
    : loop_runner(loop, actors, output, actors.queue().join(run_queue::kind::loop)) {
  // nop
}

/// An event handler closes its file.
loop_runner::loop_runner(net::default_multiplexer& loop, scheduler& actors,
                         const outgoing_queue& output, run_queue::runner& place)
    : event_handler(loop, ::fcntl(place.bell(), F_DUPFD_CLOEXEC, 0)), queue_(actors.queue()),
      place_(place), output_(output), unit_(&actors.system()) {
  activate();
}

loop_runner::~loop_runner() {
  release_gathered();
  queue_.leave(place_);
}

bool loop_runner::fall_asleep() {
  return gathered_.empty() && queue_.fall_asleep(place_);
}

void loop_runner::take_turn(size_t reads, std::chrono::steady_clock::time_point now) {
  queue_.rise(place_);
  auto sockets_wait = reads >= limits::busy_round_reads;
  auto alone = !queue_.has_core_for_worker();
  if (sockets_wait && !alone)
    return queue_.call_for_help();
  if (gathered_.empty())
    gathered_since_ = now;
  gathering_ = alone;
  auto actors_wait = queue_.run_some(unit_);
  gathering_ = false;
  if (!(actors_wait || sockets_wait) || !output_may_wait(now))
    release_gathered();
}

bool loop_runner::makes_crowd_output() const {
  return !queue_.has_core_for_worker() && queue_.has_slow_actors();
}

bool loop_runner::gathers(caf::resumable* broker) {
  if (gathering_)
    gathered_.push_back(broker);
  return gathering_;
}

bool loop_runner::output_may_wait(std::chrono::steady_clock::time_point now) const {
  auto parcels = static_cast<int>(std::min(output_.prompt_parcels(), limits::parcels_gathered));
  return now - gathered_since_ < parcels * limits::gather_per_parcel;
}

void loop_runner::release_gathered() {
  for (auto broker : gathered_)
    backend().exec_later(broker);
  gathered_.clear();
}

void loop_runner::handle_event(net::operation) {
  place_.wait();
}

void loop_runner::removed_from_loop(net::operation) {
  // nop
}

void loop_runner::graceful_shutdown() {
  // nop
}

} // namespace parley
