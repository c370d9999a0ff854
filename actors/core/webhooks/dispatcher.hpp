#pragma once

#include "actors/core/webhooks/census.hpp"
#include "actors/core/webhooks/feed.hpp"
#include "actors/core/webhooks/listeners.hpp"
#include "actors/core/webhooks/pulled_feed.hpp"
#include "actors/core/webhooks/replay_walk.hpp"

#include <array>
#include <map>

namespace parley::core {

/// What one node decides for webhooks: it brings the events of the shards that it leads to their
/// receivers, at least once, and those of each conversation in their order.
///
/// Events go in, actions come out; no clock, no disk, no sockets. It holds nothing that must be
/// kept: rooms have the places (core/room/webhook_places.hpp), and events about people are rows.
/// It looks at the webhooks of shard 0 now and then, and sees to it that its shards have a copy.
class dispatcher {
public:
  dispatcher(node_id self, webhook_meters& meters);
  dispatcher(const dispatcher&) = delete; // Its parts know each other.
  dispatcher& operator=(const dispatcher&) = delete;

  void step(dispatcher_event event, moment now, webhook_actions& out);
  void step(rows event, moment now, webhook_actions& out);
  void step(const http_result& event, moment now, webhook_actions& out);
  void step(tick event, moment now, webhook_actions& out);

  /// After a step that has thrown: forgets all events, and finds them again after the next tick.
  void start_over();

  /// When the next tick is due.
  std::chrono::microseconds next_deadline() const;

  /// Conversations and people in memory.
  size_t open() const noexcept;

private:
  /// For one webhook that gets events.
  template <class Feed>
  struct parts {
    parts(const webhook& hook, dispatcher_io& io) : events(hook, io), replay(io) {
      // nop
    }

    Feed events;
    replay_walk replay;
  };

  template <class F>
  void step(moment now, webhook_actions& out, F what);

  void on(events_wait&& x);
  void on(const place_set_back& x);
  void on(const rows_written& x);
  void on(const webhooks_copied& x);
  void on(const shard_led& x);
  void on(const settings_ptr& x);
  void on(const command& x);
  void on(const lease_news& x);
  void on(const worker_request& x);

  /// Calls `f` with the parts of all webhooks, or of one if there is such a webhook.
  template <class Self, class F>
  static void for_each(Self& self, F f);
  template <class F>
  void with_parts(webhook_id id, F f);

  /// Null unless the events of this webhook are posted.
  feed* posted(webhook_id id);
  void look_after();
  facts describe();
  void test(uint64_t ticket, const webhook& hook);

  dispatcher_io io_;
  settings_ptr settings_;
  std::map<webhook_id, parts<feed>> posted_;
  std::map<webhook_id, parts<pulled_feed>> pulled_;
  census census_;
  listeners listeners_;
  std::array<uint64_t, shard_count> copies_{}; ///< The version that each shard is known to have.
  std::chrono::microseconds look_at_{};
  bool looking_ = false;
  bool has_looked_ = false;
};

} // namespace parley::core
