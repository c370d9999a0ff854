#pragma once

#include "actors/core/cluster/admission.hpp"
#include "actors/core/cluster/link.hpp"
#include "actors/directory.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <map>
#include <optional>
#include <string>

namespace parley {

/// Another node of the cluster. core::link decides what is sent and what was
/// lost; this carries it: messages to replicas, mail to shards, parcels to the
/// outgoing router, and the other way round, a burst at a time.
///
/// Lifecycle: one per other node, in the actor system of the nodes, as long as
/// that is in the cluster; begins with the node's first tick. Asks its connector for the other's
/// exchange, again whenever the connection breaks. What is said meanwhile is lost: everybody hears
/// at once that the node cannot be reached (`reachable`), and that something may be lost as soon as
/// the link is there again (`relinked`).
struct peer_state {
  static constexpr const char* name = "peer";

  explicit peer_state(peer_actor::pointer self) : self(self) {
    // nop
  }

  void start(node_id other, const core::node_self& as, connector_actor connector,
             directory_ptr dir);
  void say(node_mails& x);
  void say(node_message& x);
  void hear(peer_frame& x);
  void pass_on(relayed_frame& x);
  void found(const exchange_actor& x);
  void refused(const peer_refusal& x);
  void lost(const caf::down_msg& x);
  void flush(bool confirm);
  void tick_now();
  facts describe() const;

  peer_actor::pointer self;

private:
  void choose_route();
  void send(const frame& x);
  void flush_soon();
  void report();
  void relink();
  void hand_on(peer_message&& x);
  void deliver(std::vector<node_mail>& mails);

  node_id other_;
  directory_ptr dir_;
  connector_actor connector_;
  exchange_actor exchange_;
  std::optional<core::link> link_;
  bool began_ = false;
  bool flushing_ = false;
  core::link_state reported_;
  std::string refusal_; ///< The last that was logged.
};

/// Spawned by the controller.
peer_actor::behavior_type peer(self_of<peer_actor, peer_state> self, node_id other,
                               core::node_self as, connector_actor connector, directory_ptr dir);

/// Hands what other nodes send to their peers, relays what is for a third node, and refuses nodes
/// that are not in the cluster. Logs each of them once for each reason.
///
/// Lifecycle: one per node of a cluster, published by the composition root, as
/// long as the node.
struct exchange_state {
  static constexpr const char* name = "exchange";

  explicit exchange_state(exchange_actor::pointer self) : self(self) {
    // nop
  }

  void hand_over(const std::string& bytes);

  exchange_actor::pointer self;
  directory_ptr dir;
  std::shared_ptr<const std::atomic<bool>> started; ///< Until then `dir` has only `link_keys`.

private:
  void relay(const peer_frame& x, node_id next, const std::string& bytes);
  std::optional<peer_refusal> refusal_of_origin(const peer_frame& x) const;
  void refuse(const peer_frame& x, peer_refusal why);
  void answer(const frame& x);
  core::known_sender sender_of(const peer_frame& x) const;
  void log(node_id from, const std::string& text);

  std::map<node_id, std::string> refused_; ///< And why; node 0: unknown.
};

/// Spawned by the composition root.
exchange_actor::behavior_type exchange(self_of<exchange_actor, exchange_state> self,
                                       directory_ptr dir,
                                       std::shared_ptr<const std::atomic<bool>> started);

} // namespace parley
