#pragma once

#include "actors/core/webhooks/backlog.hpp"
#include "actors/core/webhooks/event_reader.hpp"
#include "actors/core/webhooks/event_rows.hpp"
#include "actors/core/webhooks/receiver_state.hpp"
#include "schema/limits/webhooks.hpp"

#include <deque>
#include <map>
#include <memory>

namespace parley::core {

/// The events of one webhook, from the shards that this node leads to its receiver.
///
///   events_wait --> queue --> rows --> request --2xx--> told (room), rows erased (person)
///        ^            ^                   |
///        |            +--400: one by one--+--400, alone: dead letter
///     backlog <---------------------------+  any other failure
///
/// Many dead letters in a row count as a failure, too. Each later try then makes at most one more,
/// so a wrong secret costs few events, and events that are really bad hold nothing up for ever.
///
/// A conversation or person has one ticket, so their events are never in two requests at a time.
/// After a page it goes to the end of the queue. Rows are read just before a request leaves, and a
/// receiver that fails has tickets only for its next try: what waits for it is on the disk.
class feed {
public:
  feed(const webhook& hook, dispatcher_io& io);
  feed(const feed&) = delete; // Its backlog knows it.
  feed& operator=(const feed&) = delete;

  const webhook& hook() const noexcept {
    return hook_;
  }

  const receiver_state& receiver() const noexcept {
    return receiver_;
  }

  /// The operator may have changed it.
  void follow(const webhook& hook);

  void add(events_wait x);

  /// Events may wait there that nobody has announced.
  void look_into(shard_id x) noexcept {
    backlog_.mark(x);
  }

  /// The receiver has accepted a request, or an operator wants it to be tried now.
  void recover();

  /// Does what can be done.
  void go_on();
  std::chrono::microseconds deadline() const;

  /// Conversations and people in memory.
  size_t size() const noexcept {
    return tickets_.size();
  }

private:
  using ticket_id = std::pair<event_source, uint64_t>; ///< With a dead letter, or 0.

  struct ticket {
    events_wait what;
    std::chrono::microseconds queued_at{};
    bool busy = false;  ///< Not in the queue.
    bool again = false; ///< More was announced while it was busy.
    bool alone = false; ///< The receiver has refused a request with one of its events.
  };

  /// What one request is made of.
  struct part {
    ticket_id id;
    events_taken taken{};
  };

  struct request {
    std::vector<part> parts;
    size_t events = 0;
    size_t bytes = 0;
    event_batch::heading last;
  };

  using request_ptr = std::shared_ptr<request>;

  bool is_paused() const noexcept;
  size_t limit(size_t usual) const noexcept;
  bool may_begin() const noexcept;
  void enqueue(const ticket_id& id, bool first = false);
  void drop(const ticket_id& id);
  void drop_queue();

  void begin();
  void send(const request_ptr& x, const event_rows& rows);
  void answered(const request& x, const http_result& result);
  void split(const request& x, uint16_t status);
  void give_up(const request& x, uint16_t status);
  void fail(const request& x, const http_result& result);
  void pause(const http_result& why);
  void settle(const request& x, uint16_t refused);
  effect rows_after(const part& x, const request& of, uint16_t refused) const;
  void finish(const ticket_id& id, const events_taken& taken);

  webhook hook_;
  dispatcher_io& io_;
  backlog backlog_;
  receiver_state receiver_;
  std::map<ticket_id, ticket> tickets_;
  std::deque<ticket_id> queue_;
  size_t batch_bytes_ = limits::webhook_batch_bytes; ///< Less after a 413.
  size_t queued_events_ = 0;
  size_t requests_ = 0; ///< Under way.
};

} // namespace parley::core
