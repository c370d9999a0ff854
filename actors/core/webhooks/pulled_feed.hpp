#pragma once

#include "actors/core/webhooks/backlog.hpp"
#include "actors/core/webhooks/dispatcher_io.hpp"
#include "actors/core/webhooks/event_reader.hpp"
#include "actors/core/webhooks/event_rows.hpp"

#include <deque>
#include <map>
#include <memory>

namespace parley::core {

/// The events of a webhook with `pull`, from the shards that this node leads to its workers.
///
///   events_wait --> queue --a worker pulls--> rows --> the room writes the lease --> batch
///        ^                                                                            |
///        +------------- the room: the batch is confirmed, or its lease has expired ---+
///
/// Rows are read only when a worker pulls, so a recalled text is not served. A conversation or
/// person has one lease at a time. Leases of events about a person are only here, in memory.
class pulled_feed {
public:
  using time = std::chrono::microseconds;

  pulled_feed(const webhook& hook, dispatcher_io& io);
  pulled_feed(const pulled_feed&) = delete; // Its backlog knows it.
  pulled_feed& operator=(const pulled_feed&) = delete;

  const webhook& hook() const noexcept {
    return hook_;
  }

  /// The operator may have changed it.
  void follow(const webhook& hook) {
    hook_ = hook;
  }

  void add(events_wait x);
  void take(const lease_news& x);
  void take(const worker_request& x);

  /// Events may wait there that nobody has announced.
  void look_into(shard_id x) noexcept {
    backlog_.mark(x);
  }

  /// Does what can be done.
  void go_on();
  time deadline() const;

  /// Conversations and people in memory.
  size_t size() const noexcept {
    return waiting_.size() + leases_.size();
  }

private:
  struct worker {
    origin_ptr from;
    uint64_t number = 0;
    time lease{};
    size_t limit = 0;
    time came_at{};
    time until{};
  };

  /// A pull that is being served.
  struct serving {
    worker to;
    std::vector<std::pair<std::string, std::string>> batches{}; ///< Cursors and events.
    size_t open = 1; ///< Its read, and the rooms that have not answered.
  };

  using serving_ptr = std::shared_ptr<serving>;

  /// From the read of the events on, so that nobody else reads them.
  struct lease {
    uint64_t id = 0;
    time_us until = 0;
    bool is_granted = false;
    bool again = false;      ///< More events about the person were announced meanwhile.
    serving_ptr asked_for{}; ///< While the room decides ...
    std::pair<std::string, std::string> batch{}; ///< ... about this.
    std::vector<key> rows{};                     ///< The keys of the events about a person.
  };

  using lease_map = std::map<event_source, lease>;

  bool can_serve() const noexcept;
  void serve(worker x);
  void offer(const serving_ptr& x, const std::vector<events_wait>& waiting, const event_rows& rows);
  void pass_over(const events_wait& x, const events_taken& taken);
  void finish(const serving_ptr& x);
  void answer(const worker& x, const std::vector<std::pair<std::string, std::string>>& batches);
  void answer(const worker_request& x, wire::server_body body);
  void settle(const worker_request& x, const worker_request::settlement& what);
  void erase_rows(event_source person, std::function<void(bool)> then);
  void end_lease(lease_map::iterator at);
  void expire();

  webhook hook_;
  dispatcher_io& io_;
  backlog backlog_;
  std::map<event_source, events_wait> waiting_;
  std::deque<event_source> queue_; ///< The order of these.
  lease_map leases_;
  std::deque<worker> workers_;
  time used_until_{};
  time expired_at_{}; ///< When leases were last looked at.
};

} // namespace parley::core
