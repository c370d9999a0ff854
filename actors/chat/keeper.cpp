#include "actors/chat/keeper.hpp"

#include "actors/spawn.hpp"

namespace parley {

keeper_actor::behavior_type keeper(self_of<keeper_actor, keeper_state> self, keeper_id id, life as,
                                   directory_ptr dir) {
  self->state.start(id, as, std::move(dir));
  return resident_behavior<keeper_traits>(self);
}

keeper_actor spawn_keeper(caf::local_actor* parent, keeper_id id, life as, directory_ptr dir) {
  return parent->spawn(keeper, id, as, std::move(dir));
}

} // namespace parley
