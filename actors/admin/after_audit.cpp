#include "actors/audit.hpp"
#include "actors/spawn.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>

#include <chrono>

namespace parley {

namespace {

constexpr std::chrono::milliseconds audit_polled_every{1};
constexpr std::chrono::seconds audit_awaited_for{1};

} // namespace

/// It polls, because the log's thread outlives the actor system and must not hold an actor.
void after_audit(caf::actor_system& system, std::function<void()> then) {
  if (!flush_audit_log)
    return then();
  auto wait = [written = flush_audit_log().share(),
               then = std::move(then)](caf::event_based_actor* self) {
    self->send(self, caf::tick_atom_v);
    return caf::behavior{
      [self, written, then, until = self->clock().now() + audit_awaited_for](caf::tick_atom) {
        if (written.wait_for(std::chrono::seconds{0}) != std::future_status::ready
            && self->clock().now() < until) {
          self->delayed_send(self, audit_polled_every, caf::tick_atom_v);
          return;
        }
        then();
        self->quit();
      }};
  };
  system.spawn(std::move(wait));
}

} // namespace parley
