#pragma once

#include "actors/core/files/file_replicator.hpp"
#include "schema/limits/files.hpp"
#include "tests/simulation/scene.hpp"
#include "tests/simulation/simulated_shard.hpp"
#include "tests/support/temp_dir.hpp"

#include <memory>
#include <optional>
#include <stdexcept>
#include <utility>

namespace parley::simulation {

/// The product's core::file_replicator on a real directory, with what
/// actors/storage/file_replicator.cpp does around it. A crash takes its memory; all that it has
/// written stays, synced or not. `Node` is as for simulated_shard, and has `send_on(from, node,
/// message)`.
template <class Node>
class simulated_files {
public:
  explicit simulated_files(Node& node) : node_(node) {
    // nop
  }

  /// With each start of the node, which has dropped all hand-overs and timers by then.
  void start(const row_view& rows, core::file_places places) {
    core_.reset();
    if (auto opened = file_store::open(directory_.path(), 0, nullptr, store_); !opened.ok())
      throw std::runtime_error(opened.text);
    core_.emplace(*store_, rows, std::move(places), file_rules{});
    tick_later();
  }

  void take(name from, file_job&& x) {
    node_.hand(from, self, [this, x = std::move(x)]() mutable {
      core::file_replicator_actions out;
      core_->step(std::move(x), node_.time(), out);
      carry_out(std::move(out));
    });
  }

  void hear(name from, node_id peer, const node_message& x) {
    node_.hand(from, self, [this, peer, x] {
      core::file_replicator_actions out;
      core_->hear(peer, *decode_file_message(x.bytes.bytes()), {x.group.value}, node_.time(), out);
      carry_out(std::move(out));
    });
  }

  scene::purging_node beside(const store& disk) {
    return {disk, *core_, directory_.path()};
  }

private:
  static constexpr name self{'f', 0, 0};

  /// Always at its slowest pace: the hurry after a start would cost more than the rest of a life.
  void tick_later() {
    node_.after(limits::file_tick, [this] {
      core::file_replicator_actions out;
      core_->tick(node_.time(), out);
      carry_out(std::move(out));
      tick_later();
    });
  }

  void check_some() {
    core::file_replicator_actions out;
    core_->check_some(node_.time(), out);
    carry_out(std::move(out));
  }

  void carry_out(core::file_replicator_actions&& out) {
    for (auto& [to, message] : out.messages)
      node_.send_on(self, to, std::move(message));
    actions rest;
    rest.parcels = std::move(out.parcels);
    rest.inboxes = std::move(out.inboxes);
    node_.carry(self, {}, std::move(rest));
    if (core_->has_to_check())
      node_.hand(self, self, [this] { check_some(); });
  }

  Node& node_;
  testing::temp_dir directory_{testing::fastest_temp_path()};
  std::unique_ptr<file_store> store_;
  std::optional<core::file_replicator> core_;
};

} // namespace parley::simulation
