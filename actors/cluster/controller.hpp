#pragma once

#include "actors/core/cluster/controller.hpp"
#include "actors/core/cluster/file_watch.hpp"
#include "actors/directory.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace parley {

/// Takes the deployment and the incarnation from a map that the node has adopted.
using identity_sink = std::function<void(const cluster_map&)>;

/// Who is in the cluster. core::controller decides, this carries: makes peers
/// for the nodes of the map, tells the replicas, and passes on what is newer.
///
/// Lifecycle: one per node of a cluster, in the actor system of the nodes, as
/// long as the node. Ends the process when the map says that this node, or its
/// disk, is not part of the cluster any more.
struct controller_state {
  static constexpr const char* name = "controller";

  explicit controller_state(controller_actor::pointer self) : self(self) {
    // nop
  }

  void start(const core::node_self& as, std::shared_ptr<const cluster_map> map, directory_ptr dir,
             identity_sink learn_identity);
  void follow(const leads& x);
  void handle(const rows& x);
  void handle(const committed& x);
  void hear(const peer_message& x);
  void handle(const relinked& x);
  void handle(const reachable& x);
  void handle(const disk_seen& x);
  void handle(const ask_cluster& x);
  void welcome(const peer_frame& question);
  void send_away();
  void look_after();

  controller_actor::pointer self;

private:
  void change(const cluster_change& x, admin_query_actor asker);
  using change_ticket = core::change_ticket;

  struct way {
    address at;
    connector_actor connector;
  };

  void carry_out(core::controller_actions&& out);
  void adopt(const std::shared_ptr<const cluster_map>& map);
  void count_copies(const cluster_map& map);
  void meet(const cluster_node& x);
  void part_from(node_id x);
  void send_map(node_id to);
  void watch_files();
  void show_voters(shard_id of);
  file_report own_files() const;
  void tell_own_info();
  void hear_info(const peer_message& x);
  void judge_health();
  void note_reluctance(node_id who, bool draining, bool unfit);
  void compare_settings();
  void agree_on_formats();
  void agree_on(uint16_t format);
  bool pass_on(change_ticket ticket, const cluster_change& x);
  void take(const peer_message& x);
  void answer(change_ticket ticket, status done);
  void report(const admin_query_actor& to, status done);
  std::chrono::microseconds now() const;

  core::node_self as_;
  directory_ptr dir_;
  identity_sink learn_identity_;
  std::optional<core::controller> core_;
  std::map<node_id, way> ways_; ///< By which peers find their nodes.
  std::set<node_id> linked_;
  std::set<node_id> draining_;        ///< Perhaps this one too.
  std::set<node_id> unfit_;           ///< Likewise.
  bool is_full_ = false;              ///< Other nodes should send no clients here.
  std::map<node_id, node_info> said_; ///< By the others.
  std::map<change_ticket, admin_query_actor> askers_;
  std::map<change_ticket, std::pair<node_id, change_ticket>> far_askers_; ///< At other nodes.
  change_ticket tickets_ = 0;

  core::file_watch files_;
  uint64_t recount_ = 0;       ///< Of this node's files, asked for when the leaving nodes ...
  uint64_t recount_epoch_ = 0; ///< ... of the map with this epoch were empty.
};

/// Spawned by the composition root. `map` is the last that this node knew.
controller_actor::behavior_type controller(self_of<controller_actor, controller_state> self,
                                           core::node_self as,
                                           std::shared_ptr<const cluster_map> map,
                                           directory_ptr dir, identity_sink learn_identity);

} // namespace parley
