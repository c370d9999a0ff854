#include "actors/cluster/peer.hpp"

#include "actors/actor_info.hpp"
#include "actors/carry.hpp"
#include "actors/core/cluster/admission.hpp"
#include "actors/core/cluster/newcomer.hpp"
#include "actors/end_process.hpp"
#include "actors/log.hpp"
#include "actors/spawn.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/limits/zones.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <map>

namespace parley {

void peer_state::start(node_id other, const core::node_self& as, connector_actor connector,
                       directory_ptr dir) {
  other_ = other;
  dir_ = std::move(dir);
  connector_ = std::move(connector);
  link_.emplace(as, other);
}

// -- the connection ---------------------------------------------------------------------

void peer_state::found(const exchange_actor& x) {
  log::info("event=peer-found node={}", other_.value);
  exchange_ = x;
  self->monitor(exchange_);
  link_->connected(now_of(self).steady);
  flush(true);
}

void peer_state::lost(const caf::down_msg& x) {
  if (!exchange_ || x.source != exchange_.address())
    return;
  log::warn("event=peer-lost node={}", other_.value);
  exchange_ = nullptr;
  link_->disconnected();
  report();
  if (dir_->self < other_)
    return self->send(connector_, peer_actor{self});
  // If two nodes dial within one round trip, CAF closes both connections as redundant. Without a
  // pause on one side, they would do so again and again.
  auto round_trip = link_->round_trip();
  if (round_trip.count() == 0 || round_trip > limits::longest_round_trip)
    round_trip = limits::longest_round_trip;
  self->delayed_send(connector_, limits::round_trips_before_redial * round_trip, peer_actor{self});
}

void peer_state::report() {
  if (link_->renewed())
    relink(); // Before sessions of that node, which may be gone, count as there again.
  auto state = link_->state(now_of(self).steady);
  if (state == reported_)
    return;
  dir_->health.with_view([&](auto& view) { view.set_link(other_, state); });
  if (auto open = state.open; open != std::exchange(reported_, state).open) {
    for (auto& x : dir_->replicas)
      self->send(x, reachable{other_, open});
    for (auto& x : dir_->shards)
      caf::anon_send(x, reachable{other_, open});
  }
  self->send(dir_->controller, reachable{other_, state.open});
}

void peer_state::relink() {
  for (auto& x : dir_->shards)
    caf::anon_send(x, relinked{other_});
  self->send(dir_->controller, relinked{other_});
}

void peer_state::refused(const peer_refusal& x) {
  if (x.text != std::exchange(refusal_, x.text))
    log::warn("event=refused-by node={} text={}", other_.value, x.text);
  if (!x.final || !core::may_be_one_incarnation(x.incarnation, dir_->incarnation_id)) {
    link_->refused(now_of(self).steady);
    return report();
  }
  end_process("event=not-in-cluster text={}", x.text);
}

void peer_state::tick_now() {
  if (!std::exchange(began_, true))
    self->send(connector_, peer_actor{self});
  dir_->peers.set_round_trip(other_, link_->round_trip());
  choose_route();
  flush(true);
}

void peer_state::choose_route() {
  auto now = now_of(self).steady;
  auto before = link_->via();
  core::relay_route detour;
  if (!before.empty() || !link_->state(now).direct)
    detour = dir_->health.with_view([&](auto& view) { return view.detour(other_, before); });
  link_->choose_route(detour, now);
  if (auto probe = link_->probe(now))
    self->send(exchange_, std::string{probe->bytes()});
  if (link_->via() == before)
    return;
  if (link_->via().empty())
    log::info("event=relay-ended node={}", other_.value);
  else
    log::warn("event=link-relayed node={} via={}", other_.value, link_->via().front().value);
}

// -- out --------------------------------------------------------------------------------

void peer_state::say(node_mails& x) {
  link_->say(std::move(x.items));
  flush_soon();
}

void peer_state::say(node_message& x) {
  link_->say(std::move(x));
  flush_soon();
}

void peer_state::flush_soon() {
  if (!std::exchange(flushing_, true))
    self->send(self, caf::unit); // Behind what else has arrived.
}

void peer_state::flush(bool confirm) {
  flushing_ = false;
  if (auto keys = dir_->link_keys.load())
    link_->show_keys(*keys);
  link_->belong_to(dir_->founded_with, dir_->incarnation_id, dir_->parent_incarnation);
  link_->carry_beat(dir_->backlog->beat());
  for (auto& bytes : link_->take(now_of(self).steady, confirm))
    send(bytes);
  report();
}

void peer_state::send(const frame& x) {
  if (link_->via().empty())
    self->send(exchange_, std::string{x.bytes()});
  else if (auto first = dir_->peers.find(link_->via().front()))
    self->send(first, relayed_frame{std::string{x.bytes()}});
}

/// The window of the frame's own link limits how much can queue here.
void peer_state::pass_on(relayed_frame& x) {
  if (exchange_ && reported_.direct)
    self->send(exchange_, std::move(x.bytes));
}

// -- in ---------------------------------------------------------------------------------

void peer_state::hear(peer_frame& x) {
  if (x.incarnation == dir_->incarnation_id)
    dir_->backlog->raise_beat(x.beat); // Before anything can follow from the frame.
  auto disk = x.disk;
  auto what = link_->hear(std::move(x), now_of(self).steady);
  if (what.renewed) {
    relink();
    if (dir_->peers.disk_of(other_) == 0)
      self->send(dir_->controller, disk_seen{other_, disk});
  }
  for (auto& message : what.messages)
    hand_on({other_, std::move(message)});
  deliver(what.mails);
}

void peer_state::hand_on(peer_message&& x) {
  auto& replica = dir_->replicas[x.what.group.value];
  switch (x.what.kind) {
    case node_message_kind::map:
    case node_message_kind::info:
    case node_message_kind::change:
    case node_message_kind::changed:
      return self->send(dir_->controller, std::move(x));
    case node_message_kind::file:
      return caf::anon_send(dir_->file_replicator, std::move(x));
    case node_message_kind::purge:
      return caf::anon_send(dir_->purger, std::move(x));
    case node_message_kind::ask:
      return take_question_of_node(*dir_, x);
    case node_message_kind::answer:
      return take_answer_of_node(*dir_, std::move(x));
    case node_message_kind::read_reply:
    case node_message_kind::node_read_request:
    case node_message_kind::node_read_reply:
      return self->send(dir_->fetcher, std::move(x));
    case node_message_kind::leading:
      self->send(dir_->controller, x);
      break;
    default:
      break;
  }
  self->send(replica, std::move(x));
}

void peer_state::deliver(std::vector<node_mail>& mails) {
  auto mail = sort_mail(std::move(mails));
  hand_to_routers(*dir_, std::move(mail.parcels));
  hand_to_queries(*dir_, std::move(mail.outcomes));
  for (auto& [shard, x] : mail.shards)
    caf::anon_send(dir_->shard(shard), std::move(x));
}

facts peer_state::describe() const {
  auto result = link_->describe(now_of(self).steady);
  result.push_back({"last-refusal", refusal_});
  return result;
}

peer_actor::behavior_type peer(self_of<peer_actor, peer_state> self, node_id other,
                               core::node_self as, connector_actor connector, directory_ptr dir) {
  self->state.start(other, as, std::move(connector), std::move(dir));
  self->set_down_handler([self](const caf::down_msg& x) { self->state.lost(x); });
  return take_letters(
    self, [](auto self, node_mails& x) { self->state.say(x); },
    [](auto self, node_message& x) { self->state.say(x); },
    [](auto self, peer_frame& x) { self->state.hear(x); },
    [](auto self, relayed_frame& x) { self->state.pass_on(x); },
    [](auto self, const exchange_actor& x) { self->state.found(x); },
    [](auto self, const std::string& x) {
      if (auto refusal = decode_peer_refusal(x))
        self->state.refused(*refusal);
    },
    [](auto self, caf::unit_t) { self->state.flush(false); },
    [](auto self, tick) { self->state.tick_now(); },
    [](auto self, const command& x) {
      answer_query(self, outcome{x.ticket, ec::none, self->state.describe()});
    });
}

peer_actor spawn_peer(caf::local_actor* parent, node_id other, const core::node_self& as,
                      connector_actor connector, directory_ptr dir) {
  return parent->spawn(peer, other, as, std::move(connector), std::move(dir));
}

void exchange_state::hand_over(const std::string& bytes) {
  auto x = decode_peer_frame(bytes);
  // An answer shows no other key than the sender has shown.
  auto keys = dir->link_keys.load();
  auto cluster = x && core::shares_a_key(*x, *keys) ? x->cluster : keys->front();
  auto of_newcomer = x && core::newcomer::is_question(*x, cluster);
  if (!*started) // This node is a newcomer itself.
    return answer(of_newcomer ? core::newcomer::answer(cluster, {})
                              : encode(peer_refusal{"this node has no number yet", false}));
  if (of_newcomer)
    return void(self->delegate(dir->controller, *std::move(x)));
  if (auto foreign = x && x->cluster == cluster ? refusal_of_origin(*x) : std::nullopt)
    return refuse(*x, *std::move(foreign));
  if (auto next = x && x->cluster == cluster ? core::next_hop(*x, dir->self) : std::nullopt)
    return relay(*x, *next, bytes);
  auto from = x ? sender_of(*x) : core::known_sender{};
  auto refusal = x ? core::refusal_of(*x, cluster, dir->self, dir->format, from)
                   : peer_refusal{"this node does not understand the frame", false};
  if (!refusal) {
    auto peer = dir->peers.find(x->from);
    return self->send(peer, *std::move(x));
  }
  if (x)
    for (auto& message : core::maps_of_stranger(*x, cluster, dir->self, from))
      self->send(dir->controller, peer_message{x->from, std::move(message)});
  refuse(std::move(x).value_or(peer_frame{}), *std::move(refusal));
}

/// The receiver checks the rest.
void exchange_state::relay(const peer_frame& x, node_id next, const std::string& bytes) {
  auto peer = dir->peers.find(next);
  if (!peer || !sender_of(x).member)
    return;
  ++dir->health.frames_relayed;
  self->send(peer, relayed_frame{bytes});
}

/// Refuses a node with this cluster's key, but with other data.
std::optional<peer_refusal> exchange_state::refusal_of_origin(const peer_frame& x) const {
  if (x.version != peer_version)
    return std::nullopt;
  auto refusal = core::refusal_of_founder(x, dir->founded_with, dir->parent_incarnation);
  return refusal ? refusal : core::refusal_of_incarnation(x, dir->incarnation_id);
}

/// A relay would take the refusal of a relayed frame for its own.
void exchange_state::refuse(const peer_frame& x, peer_refusal why) {
  log(x.from, why.text);
  why.incarnation = dir->incarnation_id;
  if (x.via.empty())
    answer(encode(why));
}

void exchange_state::answer(const frame& x) {
  if (auto sender = caf::actor_cast<peer_actor>(self->current_sender()))
    self->send(sender, std::string{x.bytes()});
}

core::known_sender exchange_state::sender_of(const peer_frame& x) const {
  auto& peers = dir->peers;
  return {static_cast<bool>(peers.find(x.from)), peers.was_removed(x.from), peers.disk_of(x.from)};
}

void exchange_state::log(node_id from, const std::string& text) {
  auto at = refused_.find(from);
  if (at == refused_.end() && refused_.size() < limits::refused_remembered)
    at = refused_.try_emplace(from).first;
  if (at != refused_.end() && std::exchange(at->second, text) != text)
    log::warn("event=frame-refused node={} text={}", from.value, text);
}

exchange_actor::behavior_type exchange(self_of<exchange_actor, exchange_state> self,
                                       directory_ptr dir,
                                       std::shared_ptr<const std::atomic<bool>> started) {
  self->state.started = std::move(started);
  self->state.dir = std::move(dir);
  return {
    [self](const std::string& bytes) { self->state.hand_over(bytes); },
  };
}

} // namespace parley
