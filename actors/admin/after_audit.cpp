#include "actors/audit.hpp"
#include "actors/spawn.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>

#include <chrono>
#include <future>

namespace parley {

namespace {

constexpr std::chrono::milliseconds audit_polled_every{1};
constexpr std::chrono::seconds audit_awaited_for{1};

/// It polls, because the log's thread outlives the actor system and must not hold an actor.
caf::behavior audit_waiter(caf::event_based_actor* self, const std::shared_future<void>& written,
                           const std::function<void()>& then) {
  self->send(self, caf::tick_atom_v);
  return {[self, written, then, until = self->clock().now() + audit_awaited_for](caf::tick_atom) {
    if (written.wait_for(std::chrono::seconds{0}) != std::future_status::ready
        && self->clock().now() < until) {
      self->delayed_send(self, audit_polled_every, caf::tick_atom_v);
      return;
    }
    then();
    self->quit();
  }};
}

} // namespace

void after_audit(caf::actor_system& system, std::function<void()> then) {
  if (!flush_audit_log)
    return then();
  system.spawn(audit_waiter, flush_audit_log().share(), std::move(then));
}

} // namespace parley
