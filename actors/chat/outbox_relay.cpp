#include "actors/chat/outbox_relay.hpp"

#include "actors/carry.hpp"
#include "actors/spawn.hpp"

namespace parley {

void relay_state::start(shard_id shard, life as, directory_ptr dir) {
  writer_ = as.writer;
  dir_ = std::move(dir);
  core_.emplace(shard, as.writer, as.epoch);
  actions out;
  core_->start(out);
  carry_out(std::move(out));
}

void relay_state::handle(relay_event& x) {
  if (auto rung = std::get_if<tick>(&x);
      rung != nullptr && !rung->skipped && !alarm_.rings(now_of(self).steady))
    return;
  actions out;
  core_->follow_pushes(dir_->push_meters.has_backlog);
  core_->step(std::move(x), now_of(self), out);
  carry_out(std::move(out));
}

void relay_state::handle(const rows& x) {
  actions out;
  core_->step(x, now_of(self), out);
  carry_out(std::move(out));
}

void relay_state::handle(const committed& x) {
  actions out;
  if (x.code != ec::none)
    writer_ = dir_->next_writer();
  core_->step(x, writer_, now_of(self), out);
  carry_out(std::move(out));
}

void relay_state::carry_out(actions&& out) {
  carry(self, *dir_, writer_, std::move(out));
  alarm_.set(self, core_->next_deadline(), now_of(self).steady, relay_event{tick{}});
}

relay_actor::behavior_type outbox_relay(self_of<relay_actor, relay_state> self, shard_id shard,
                                        life as, directory_ptr dir) {
  self->state.start(shard, as, std::move(dir));
  return {
    [self](relay_event& x) { self->state.handle(x); },
    [self](const committed& x) { self->state.handle(x); },
    [self](const rows& x) { self->state.handle(x); },
  };
}

relay_actor spawn_relay(caf::local_actor* parent, shard_id shard, life as, directory_ptr dir) {
  return parent->spawn(outbox_relay, shard, as, std::move(dir));
}

} // namespace parley
