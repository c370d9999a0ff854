#include "actors/core/cluster/admission.hpp"
#include "schema/codec.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/record.hpp"
#include "tests/simulation/cluster/cluster_node.hpp"

#include <algorithm>

// What actors/cluster does but for replicas: links, and who is in the cluster.

namespace parley::simulation {

using namespace std::chrono_literals;

// -- links: what actors/cluster/peer.cpp does -----------------------------------------------------

void cluster_node::say(node_id to, std::vector<node_mail>&& x) {
  auto at = peers_.find(to);
  if (at == peers_.end())
    return;
  at->second.link.say(std::move(x));
  flush_soon(to);
}

void cluster_node::say(node_id to, node_message&& x) {
  auto at = peers_.find(to);
  if (at == peers_.end())
    return;
  at->second.link.say(std::move(x));
  flush_soon(to);
}

void cluster_node::flush_soon(node_id to) {
  if (!std::exchange(peers_.at(to).flushing, true))
    hand({'P', to.value, 0}, {'P', to.value, 0}, [this, to] { flush(to, false); });
}

void cluster_node::flush(node_id to, bool confirm) {
  auto at = peers_.find(to);
  if (at == peers_.end())
    return;
  at->second.flushing = false;
  auto& link = at->second.link;
  for (auto& bytes : link.take(world_.now.steady, confirm))
    if (link.via().empty())
      world_.carry(id, to, at->second.connection, bytes);
    else
      hand({'P', to.value, 0}, {'P', link.via().front().value, 0},
           [this, first = link.via().front(), bytes] { pass_on(first, bytes); });
  report(to);
}

void cluster_node::pass_on(node_id to, const frame& bytes) {
  if (auto at = peers_.find(to); at != peers_.end() && at->second.reported.direct)
    world_.carry(id, to, at->second.connection, bytes);
}

void cluster_node::choose_route(node_id to, peer& x) {
  auto before = x.link.via();
  if (!world_.setting.mutations.never_relay)
    x.link.choose_route(health_->view.detour(to, before), world_.now.steady);
  if (auto probe = x.link.probe(world_.now.steady))
    world_.carry(id, to, x.connection, *probe);
  if (x.link.via() == before)
    return;
  ++world_.counts.of["routes of " + std::to_string(x.link.via().size()) + " relays"];
  world_.note(id, [&] {
    auto words = "routes to " + std::to_string(to.value) + " via";
    for (auto node : x.link.via())
      words += " " + std::to_string(node.value);
    return words;
  });
}

void cluster_node::report(node_id to) {
  auto found = peers_.find(to);
  if (found == peers_.end())
    return;
  auto& at = found->second;
  if (at.link.renewed())
    relinked(to);
  auto state = at.link.state(world_.now.steady);
  if (state == at.reported)
    return;
  health_->view.set_link(to, state);
  hand({'P', to.value, 0}, {'C', 0, 0}, [this] { tell_own_info(); });
  if (auto open = state.open; open != std::exchange(at.reported, state).open) {
    world_.note(
      id, [&] { return "link to " + std::to_string(to.value) + (open ? " opens" : " closes"); });
    for (auto& [of, x] : groups_)
      hand({'P', to.value, 0}, {'L', of.value, 0}, [this, of = of, to, open] {
        core::replica_actions out;
        groups_[of].core->reachable(to, open, in_ms(), out);
        carry_out(of, std::move(out));
      });
    step_shards({'P', to.value, 0},
                [to, open](auto& shard) { shard.tell_inboxes(reachable{to, open}); });
  }
}

void cluster_node::look_after_links() {
  for (auto& [to, x] : peers_) {
    auto found = world_.connection(id, to);
    if (x.connection != 0 && x.connection != found) {
      x.connection = 0;
      x.link.disconnected();
      report(to);
    } else if (x.connection == 0 && found != 0) {
      x.connection = found;
      x.link.connected(world_.now.steady);
    }
    choose_route(to, x);
  }
}

void cluster_node::hear(const frame& bytes) {
  run(0us, [this, bytes] {
    auto decoded = decode_peer_frame(bytes.bytes());
    auto from = decoded->from;
    auto known = peers_.find(from);
    if (auto next = core::next_hop(*decoded, id))
      return known == peers_.end() ? void() : pass_on(*next, bytes);
    core::known_sender sender{known != peers_.end(), map().was_removed(from),
                              known == peers_.end() ? 0 : known->second.disk};
    if (auto refusal = core::refusal_of(*decoded, cluster_id, id, record::format_version, sender)) {
      ++world_.counts.of["frames refused"];
      world_.note(id, [&] { return "refuses a frame: " + refusal->text; });
      for (auto& message : core::maps_of_stranger(*decoded, cluster_id, id, sender))
        hand({'P', from.value, 0}, {'C', 0, 0}, [this, from, message] { take(from, message); });
      return decoded->via.empty() ? world_.refuse(id, from, *refusal) : void();
    }
    auto disk = decoded->disk;
    auto came = known->second.link.hear(*std::move(decoded), world_.now.steady);
    name self{'P', from.value, 0};
    if (came.renewed) {
      relinked(from);
      if (known->second.disk == 0)
        hand(self, {'C', 0, 0}, [this, from, disk] {
          core::controller_actions out;
          controller_->saw(from, disk, out);
          carry_out(std::move(out));
        });
    }
    for (auto& message : came.messages)
      if (message.kind == node_message_kind::map || message.kind == node_message_kind::leading)
        hand(self, {'C', 0, 0}, [this, from, message] { take(from, message); });
    for (auto& message : came.messages)
      if (message.kind == node_message_kind::read_reply
          || message.kind == node_message_kind::node_read_request
          || message.kind == node_message_kind::node_read_reply)
        hand(self, {'F', 0, 0}, [this, from, message = std::move(message)] {
          core::fetcher_actions out;
          fetcher_->receive(from, message, out);
          carry_out(std::move(out));
        });
      else if (message.kind == node_message_kind::info)
        hand(self, {'C', 0, 0}, [this, from, message] { hear_info(from, message); });
      else if (message.kind == node_message_kind::file)
        files_->hear(self, from, message);
      else if (message.kind == node_message_kind::read_request)
        hand_to_replica(self, std::move(message), [this, from](const node_message& x) {
          auto asked = *decode_read_request(x.bytes.bytes());
          take(x.group, load{x.group, asked.token, std::move(asked.queries)},
               own(remote_read{from, x.group, asked.token}));
        });
      else if (message.kind != node_message_kind::map && groups_.contains(message.group))
        hand_to_replica(self, std::move(message), [this, from](const node_message& x) {
          core::replica_actions out;
          groups_[x.group].core->hear(from, x, in_ms(), out);
          carry_out(x.group, std::move(out));
          if (up_)
            flush_soon(x.group);
        });
    auto mail = sort_mail(std::move(came.mails));
    for (auto& x : mail.parcels)
      hand(self, {'G', 0, 0},
           [this, x = std::move(x)]() mutable { sessions_.deliver(std::move(x)); });
    for (auto& [of, x] : mail.shards)
      forward(self, of, std::move(x));
  });
}

void cluster_node::refused(node_id by, const peer_refusal& x) {
  if (x.final)
    return end(x.text);
  if (auto at = peers_.find(by); at != peers_.end()) {
    at->second.link.refused(world_.now.steady);
    report(by);
  }
}

// -- who is in the cluster: what actors/cluster/controller.cpp does -------------------------------

bool cluster_node::holds(group_id x) const {
  auto at = groups_.find(x);
  return at != groups_.end() && at->second.core->holds_rows();
}

bool cluster_node::has_current(group_id x) const {
  return holds(x) && groups_.at(x).core->has_current_rows();
}

void cluster_node::meet(const parley::cluster_node& x) {
  if (x.id == id)
    return;
  auto at =
    peers_.try_emplace(x.id, peer{core::link{{cluster_id, id, life, id.value}, x.id}}).first;
  at->second.disk = x.disk;
}

void cluster_node::change(const core::map_change& what) {
  run(1ms, [this, what] {
    core::controller_actions out;
    controller_->ask(1, what, out);
    carry_out(std::move(out));
  });
}

void cluster_node::take(node_id from, const node_message& x) {
  core::controller_actions out;
  controller_->hear(from, x, world_.now.steady, out);
  carry_out(std::move(out));
}

/// Of the groups that this world leaves out it is said that they moved at once.
void cluster_node::look_after_map() {
  if (world_.now.steady < look_after_map_at_)
    return;
  look_after_map_at_ = world_.now.steady + limits::raft_announce_every;
  auto leaves = [](auto& x) { return x.leaving; };
  if (leads(map_group) && std::any_of(map().nodes.begin(), map().nodes.end(), leaves))
    for (size_t i = 0; i < shard_count; ++i) {
      shard_id of{static_cast<uint8_t>(i)};
      if (groups_.contains(of))
        continue;
      raft::leading said{1, map().epoch, {}};
      for (auto node : map().groups[i])
        said.servers.push_back({node});
      take(id, {of, encode(said), node_message_kind::leading});
    }
  core::controller_actions out;
  controller_->tick(world_.now.steady, out);
  carry_out(std::move(out));
}

void cluster_node::carry_out(core::controller_actions&& out) {
  name self{'C', 0, 0};
  for (auto& x : out.kept)
    hand(self, {'J', 0, 0}, [this, x = std::move(x)]() mutable {
      journal_.push_back(std::move(x));
      write_soon();
    });
  for (auto& x : out.appends)
    hand_to_replica(self, std::move(x), [this](append& y) { take(y.group, std::move(y)); });
  for (auto& x : out.loads)
    hand_to_replica(self, std::move(x),
                    [this](load& y) { take(y.group, std::move(y), own(map_keeper{})); });
  if (out.adopted) {
    world_.note(id, [&] { return "has map " + std::to_string(out.adopted->epoch); });
    health_->view.assign(*out.adopted);
    for (auto& x : out.adopted->nodes)
      meet(x);
    for (auto& [of, x] : groups_)
      hand(self, {'L', of.value, 0},
           [this, of = of, map = out.adopted] { groups_[of].core->assign(*map); });
  }
  for (auto node : out.parted)
    peers_.erase(node);
  for (auto node : out.behind)
    hand(self, {'P', node.value, 0}, [this, node, bytes = encode(map())] {
      say(node, {map_group, bytes, node_message_kind::map});
    });
  for (auto& [ticket, done] : out.reports) {
    world_.note(id, [&, &done = done] { return "answers an operator: " + done.text; });
    ++world_.counts.of[done.ok() ? "changes made" : "changes refused"];
  }
  if (!out.end.empty())
    end(out.end);
}

void cluster_node::end(const std::string& why) {
  world_.note(id, [&] { return "ends: " + why; });
  ++world_.counts.of["nodes ended"];
  crash();
  ended_ = true;
}

} // namespace parley::simulation
