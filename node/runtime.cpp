#include "node/runtime.hpp"

#include "actors/contracts.hpp"
#include "actors/io/multiplexer.hpp"
#include "node/machine.hpp"

#include <caf/io/middleman.hpp>

namespace parley {

namespace {

caf::actor_system_config& configured(caf::actor_system_config& x, size_t workers,
                                     scheduler::wakes when) {
  x.module_factories.emplace_back([when](caf::actor_system& system) {
    return new scheduler{system, look_at_machine().cores, when};
  });
  x.set("scheduler.max-threads", workers);
  x.set("middleman.workers", size_t{0});
  x.load<caf::io::middleman, multiplexer>();
  x.add_message_types<caf::id_block::parley>();
  x.add_message_types<caf::id_block::parley_actors>();
  return x;
}

} // namespace

runtime::runtime(size_t workers, scheduler::wakes when)
    : system_(configured(config_, workers, when)) {
  system_.await_actors_before_shutdown(false);
}

scheduler& runtime::actors() {
  return dynamic_cast<scheduler&>(system_.scheduler());
}

multiplexer& runtime::loop() {
  return dynamic_cast<multiplexer&>(system_.middleman().backend());
}

} // namespace parley
