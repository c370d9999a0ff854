#pragma once

#include "actors/core/mail/actions.hpp"

#include <functional>
#include <map>
#include <optional>
#include <set>

namespace parley::core {

/// What one shard's outbox relay decides: brings the changes in its outbox to the
/// shards of the members, again and again until each has them durably, then
/// deletes the row. Rows carry a new state and its version, so repeats and
/// disorder do no harm.
///
///   outbox_added -> membership_change -> inbox -> outbox_confirmed -> delete
///
/// A broadcast is one row, too: it names nobody, and says how far it has come through the
/// accounts of all shards (outbox_relay_broadcast.cpp).
///
/// The push note of a large room pages through its members (outbox_relay_fan_out.cpp).
///
/// Orders to wipe wake rooms, so only some are under way. The others stay on the disk until there
/// is space (outbox_relay_wipes.cpp).
///
/// At start it takes up what an earlier life left behind; later, what an inbox did that has failed.
class outbox_relay {
public:
  outbox_relay(shard_id shard, writer_id writer, uint64_t epoch);

  /// Asks for the rows that are still to be delivered. Call once.
  void start(actions& out);

  void step(relay_event event, moment now, actions& out);
  void step(const rows& event, moment now, actions& out);

  /// After a refusal the outbox relay goes on as `fresh`: deletions may be repeated.
  void step(const committed& event, writer_id fresh, moment now, actions& out);

  /// While this node's push notifications have a backlog, large rooms notify no further members.
  void follow_pushes(bool has_backlog) noexcept {
    has_push_backlog_ = has_backlog;
  }

  /// When the next tick is due.
  std::chrono::microseconds next_deadline() const;

  /// Rows that some member has not confirmed. All that stay on the disk count as one.
  size_t undelivered() const noexcept {
    return rows_.size() + (wipes_from_ || reading_wipes_);
  }

  /// Asserts what must be true between two steps. Only tests call it.
  void check_invariants() const;

private:
  using row_key = std::pair<conversation_id, uint64_t>;

  struct delivery {
    record::outbox row;
    std::set<user_id> missing;
    session_id answer_to;
    uint64_t request = 0; ///< 0 once answered.
    bool pending = false; ///< The answer says so in any case.
    bool room_waits = false;
    std::chrono::microseconds answer_at = never;
    std::chrono::microseconds repeat_at = never;
    unsigned tries = 0;

    // Of a broadcast.
    frame message;
    std::vector<std::pair<user_id, std::string>> page; ///< Who is missing, or has it.
    std::chrono::microseconds next_page_at = never;
    bool reading = false;
  };

  void on(outbox_added&& x);
  void on(const outbox_confirmed& x);
  void on(const outbox_unsure& x);
  void on(const tick& x);
  void take_up(const rows& found);
  void deliver(delivery& x);
  void deliver_job_order(const delivery& x);
  void deliver_push_rows(const delivery& x);
  bool waits_for_earlier(const record::outbox& x, user_id guest) const;
  bool may_be_copied(const record::outbox& x) const;
  void order_wipe(const delivery& x);
  bool has_space_for(const record::outbox& wipe) const noexcept;
  void leave_on_disk(const key& at);
  void read_wipes();
  void take_up_wipes(const key_range& unread, const rows& found);
  void repeat_later(delivery& x);
  void next_broadcast(conversation_id of);
  void read_page(const row_key& of);
  void message_came(const row_key& of, const rows& found);
  void entries_came(const row_key& of, const rows& found);
  void page_came(const row_key& of, const rows& found);
  void dispatch_page(delivery& x);
  void page_done(delivery& x);
  void add_fan_out(const row_key& of);
  std::optional<row_key> next_fan_out() const;
  void read_members();
  void take_members(delivery& x, const std::vector<row>& page);
  void note_fan_out_progress(const delivery& x);
  void send_note(const record::outbox& x, user_id to);
  void save_progress(const record::outbox& x);
  void finish(row_key of);
  void load_rows(query what, std::function<void(const rows&)> then);
  void answer(delivery& x, bool pending);
  void erase_rows();

  shard_id shard_;
  writer_id writer_;
  uint64_t epoch_;
  uint64_t appends_ = 0;
  std::map<row_key, delivery> rows_;
  std::map<row_key, uint64_t> delivered_; ///< And the append that deletes it; 0: none yet.
  std::map<uint64_t, std::function<void(const rows&)>> loads_;
  uint64_t tokens_ = 0;
  std::chrono::microseconds erase_at_ = never;
  size_t wiping_ = 0; ///< Conversations that have an order to wipe, and not confirmed it.
  std::optional<key> wipes_from_; ///< The first order to wipe that stays on the disk.
  bool reading_wipes_ = false;
  std::chrono::microseconds read_wipes_at_ = never; ///< After a read has failed.
  std::set<row_key> fan_outs_; ///< The notes that have further members to read.
  conversation_id last_fanned_out_;
  bool reading_members_ = false;
  bool has_push_backlog_ = false;
  std::chrono::microseconds read_members_at_ = never;
  std::chrono::microseconds paced_until_{};
  moment now_;
  actions* out_ = nullptr;
};

} // namespace parley::core
