#pragma once

#include "actors/core/telemetry/webhook_meters.hpp"
#include "actors/core/webhooks/post.hpp"

#include <bitset>
#include <functional>
#include <map>

namespace parley::core {

using shard_set = std::bitset<shard_count>;

/// What the parts of a dispatcher share: what they ask of shards and receivers, and what follows
/// when those answer. Each asks on behalf of a webhook, or of none; nothing follows for a webhook
/// that is gone.
class dispatcher_io {
public:
  /// Null: the shard has refused, or not answered in time.
  using after_load = std::function<void(rows*)>;

  dispatcher_io(node_id self, webhook_meters& meters) : meters(meters), tokens_(self.value << 48) {
    // nop
  }

  // Of the step that is being taken.
  moment now;
  webhook_actions* out = nullptr;

  shard_set led;        ///< By this node.
  time_us restored = 0; ///< As cluster_settings::restored.
  webhook_meters& meters;

  /// Of a shard that this node leads.
  void load(webhook_id of, std::vector<query> queries, after_load then);

  /// A row of any shard, as its leader has it.
  void load_latest(const key& at, after_load then);

  /// Rows of any shards, perhaps as they were a moment ago.
  void load_elsewhere(webhook_id of, std::vector<query> queries, after_load then);

  void write(webhook_id of, shard_id shard, effect what, std::function<void(bool)> then);
  void post(const webhook& to, std::string body, std::function<void(const http_result&)> then);

  void order(event_source room, place_order what) const;
  void command(shard_id shard, command_body what) const;

  void take(rows& x);
  void take(const rows_written& x);
  void take(const http_result& x);

  /// Gives up what shards have not answered in time.
  void expire();
  void forget(webhook_id of);

private:
  template <class Then>
  struct pending {
    webhook_id of;
    std::chrono::microseconds until;
    Then then;
  };

  uint64_t tokens_; ///< Listeners tell the requests of all nodes apart by them.
  std::map<uint64_t, pending<after_load>> loads_;
  std::map<uint64_t, pending<std::function<void(bool)>>> writes_;
  std::map<uint64_t, pending<std::function<void(const http_result&)>>> posts_;
};

/// The next one of these after `last`, going round; there must be one.
shard_id next_of(const shard_set& all, shard_id last);

} // namespace parley::core
