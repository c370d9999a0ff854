#pragma once

#include "actors/core/cluster/cached_read.hpp"
#include "actors/core/cluster/fetcher.hpp"
#include "actors/directory.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <optional>
#include <unordered_map>

namespace parley {

/// Loads what this node has no replica of, and answers other nodes' reads of several shards.
/// core::fetcher decides, this carries: to history, to the peers, to who asked.
///
/// Lifecycle: one per node of a cluster, in the actor system of the nodes, as
/// long as the node.
struct fetcher_state {
  static constexpr const char* name = "fetcher";

  explicit fetcher_state(fetcher_actor::pointer self) : self(self) {
    // nop
  }

  void start(directory_ptr of_node, std::shared_ptr<const store> disk);
  void begin(const load& x);
  void add(rows&& x);
  void hear(const peer_message& x);
  void tick_now();

  fetcher_actor::pointer self;
  directory_ptr dir;

private:
  void carry_out(core::fetcher_actions&& out);

  std::shared_ptr<const store> disk_;
  std::optional<core::fetcher> core_;
  std::unordered_map<core::fetch_ticket, reader_actor> readers_;
  core::fetch_ticket tickets_ = 0;
};

/// Spawned by the composition root.
fetcher_actor::behavior_type fetcher(self_of<fetcher_actor, fetcher_state> self, directory_ptr dir,
                                     std::shared_ptr<const store> disk);

} // namespace parley
