#include "actors/cluster/fetcher.hpp"

#include "schema/limits/cluster.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

namespace parley {

void fetcher_state::start(directory_ptr of_node, std::shared_ptr<const store> disk) {
  dir = std::move(of_node);
  disk_ = std::move(disk);
  auto place_of = [this](group_id id) {
    auto& group = dir->groups[id.value];
    auto leader = group.leader.load();
    return core::row_place{group.current, leader == dir->self.value, {leader}};
  };
  auto view_of = [this](group_id id) { return dir->groups[id.value].reads.get(); };
  auto peers = [this] { return dir->peers.with_node_reads(); };
  core_.emplace(place_of, core::node_access{dir->self, view_of, peers});
  self->send(self, tick{});
}

void fetcher_state::begin(const load& x) {
  auto reader = caf::actor_cast<reader_actor>(self->current_sender());
  if (!reader)
    return;
  readers_.emplace(++tickets_, std::move(reader));
  core::fetcher_actions out;
  core_->begin(tickets_, x, now_of(self).steady, out);
  carry_out(std::move(out));
}

void fetcher_state::add(rows&& x) {
  core::fetcher_actions out;
  core_->add(std::move(x), out);
  carry_out(std::move(out));
}

void fetcher_state::hear(const peer_message& x) {
  core::fetcher_actions out;
  core_->receive(x.from, x.what, out);
  carry_out(std::move(out));
}

void fetcher_state::tick_now() {
  core::fetcher_actions out;
  core_->tick(now_of(self).steady, out);
  carry_out(std::move(out));
  self->delayed_send(self, limits::fetch_again_after, tick{});
}

void fetcher_state::carry_out(core::fetcher_actions&& out) {
  for (auto& [group, x] : out.loads)
    if (x.latest)
      self->send(dir->replicas[group.value], std::move(x));
    else if (auto found = core::read_cached(*disk_, x))
      self->send(self, *std::move(found));
    else
      self->send(dir->history_of({group.value}), std::move(x));
  for (auto& [to, message] : out.messages)
    if (auto peer = dir->peers.find(to))
      self->send(peer, std::move(message));
  for (auto& [ticket, found] : out.answers)
    caf::anon_send(readers_.extract(ticket).mapped(), std::move(found));
}

fetcher_actor::behavior_type fetcher(self_of<fetcher_actor, fetcher_state> self, directory_ptr dir,
                                     std::shared_ptr<const store> disk) {
  self->state.start(std::move(dir), std::move(disk));
  return {
    [self](load& x) { self->state.begin(x); },
    [self](rows& x) { self->state.add(std::move(x)); },
    [self](const peer_message& x) { self->state.hear(x); },
    [self](tick) { self->state.tick_now(); },
  };
}

} // namespace parley
