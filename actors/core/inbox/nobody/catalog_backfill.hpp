#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>

namespace parley::core {

/// Writes the catalog entries (schema/rows/catalog.hpp) of all accounts and conversations of a
/// shard, a page at a time, and then marks the catalog complete. It deletes nothing, so it cannot
/// undo what a room or inbox adds meanwhile. After a failure the next retention sweep restarts it.
class catalog_backfill {
public:
  catalog_backfill(inbox_state& state, inbox_io& io) : state_(state), io_(io) {}

  /// Does nothing if it is running, the disk is full, or a node has an earlier format.
  void begin();

private:
  void index(const key_range& range, std::function<void()> then);
  void finish();

  inbox_state& state_;
  inbox_io& io_;
  bool is_running_ = false;
};

} // namespace parley::core
