#include "actors/threads/loop_runner.hpp"

#include "schema/limits/connections.hpp"
#include "schema/limits/overload.hpp"

#include <caf/io/network/default_multiplexer.hpp>

#include <fcntl.h>
#include <sys/eventfd.h>

namespace parley {

namespace net = caf::io::network;

loop_runner::loop_runner(net::default_multiplexer& loop, scheduler& actors)
    : loop_runner(loop, actors, actors.queue().join(run_queue::kind::loop)) {
  // nop
}

/// An event handler closes its file.
loop_runner::loop_runner(net::default_multiplexer& loop, scheduler& actors,
                         run_queue::runner& place)
    : event_handler(loop, ::fcntl(place.bell(), F_DUPFD_CLOEXEC, 0)), queue_(actors.queue()),
      place_(place), unit_(&actors.system()) {
  activate();
}

loop_runner::~loop_runner() {
  queue_.leave(place_);
}

bool loop_runner::fall_asleep() {
  return queue_.fall_asleep(place_);
}

void loop_runner::take_turn(size_t reads) {
  queue_.rise(place_);
  auto alone = !queue_.has_core_for_worker();
  if (reads >= limits::busy_round_reads && !alone)
    return queue_.call_for_help();
  auto turns = alone && !sockets_wait_too_long(reads) ? limits::turns_between_reads : 1;
  while (queue_.run_some(unit_) && --turns != 0) {
    // Actors of the fast lane still wait.
  }
}

/// The kernel reports ready files in turn, so the bell waits as long as a socket does.
bool loop_runner::sockets_wait_too_long(size_t reads) {
  if (rang_at_)
    return std::chrono::steady_clock::now() - *rang_at_ > limits::sockets_may_wait;
  if (reads >= limits::busy_round_reads && ::eventfd_write(fd(), 1) == 0)
    rang_at_ = std::chrono::steady_clock::now();
  return false;
}

bool loop_runner::makes_slow_output() const {
  return !queue_.has_core_for_worker() && queue_.has_slow_actors();
}

void loop_runner::handle_event(net::operation) {
  place_.wait();
  rang_at_.reset();
}

void loop_runner::removed_from_loop(net::operation) {
  // nop
}

void loop_runner::graceful_shutdown() {
  // nop
}

} // namespace parley
