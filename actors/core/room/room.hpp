#pragma once

#include "actors/core/base/fifo.hpp"
#include "actors/core/base/on_demand.hpp"
#include "actors/core/room/additions/annotations.hpp"
#include "actors/core/room/additions/polls.hpp"
#include "actors/core/room/additions/reminders.hpp"
#include "actors/core/room/additions/scheduled_messages.hpp"
#include "actors/core/room/additions/signals.hpp"
#include "actors/core/room/housekeeping.hpp"
#include "actors/core/room/jobs/conversation_deletion.hpp"
#include "actors/core/room/jobs/wipes.hpp"
#include "actors/core/room/lookups.hpp"
#include "actors/core/room/members/absentees.hpp"
#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/members/held_responses.hpp"
#include "actors/core/room/members/inbox_checks.hpp"
#include "actors/core/room/members/member_cursors.hpp"
#include "actors/core/room/members/member_keys.hpp"
#include "actors/core/room/members/room_watchers.hpp"
#include "actors/core/room/moderation/case_commands.hpp"
#include "actors/core/room/requests/contact_requests.hpp"
#include "actors/core/room/requests/disappearing_requests.hpp"
#include "actors/core/room/requests/export_requests.hpp"
#include "actors/core/room/requests/file_requests.hpp"
#include "actors/core/room/requests/grow_requests.hpp"
#include "actors/core/room/requests/history_requests.hpp"
#include "actors/core/room/requests/import_requests.hpp"
#include "actors/core/room/requests/key_log_requests.hpp"
#include "actors/core/room/requests/lease_requests.hpp"
#include "actors/core/room/requests/link_requests.hpp"
#include "actors/core/room/requests/list_requests.hpp"
#include "actors/core/room/requests/member_requests.hpp"
#include "actors/core/room/requests/moderation_requests.hpp"
#include "actors/core/room/requests/pin_requests.hpp"
#include "actors/core/room/requests/reaction_requests.hpp"
#include "actors/core/room/requests/report_requests.hpp"
#include "actors/core/room/requests/revision_requests.hpp"
#include "actors/core/room/requests/roster_requests.hpp"
#include "actors/core/room/requests/search_requests.hpp"
#include "actors/core/room/requests/send_requests.hpp"
#include "actors/core/room/requests/settings_requests.hpp"
#include "actors/core/room/requests/thread_requests.hpp"
#include "actors/core/room/room_policies.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/block_indexer.hpp"
#include "actors/core/room/timeline/exactly_once.hpp"
#include "actors/core/room/timeline/retention_line.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "actors/core/room/timeline/room_tasks.hpp"

#include <map>
#include <memory>
#include <vector>

namespace parley::core {

/// What one conversation decides: who may write, what the next number is, who is told. A direct
/// chat is a room of two fixed members (or one).
///
/// Events go in, actions come out; no clock, no disk, no actors. Requests are decided one after the
/// other, in the order in which they came:
///
///   requests -> backlog -> ready? -> decide -> room_log -> append
///                                                 |
///   answers, new messages <---------------- committed
///
/// `ready` and `decide` of a request are in requests/, by subject.
///
/// After a refused append the core has failed: it answers everything with the journal's code and is
/// to be dropped; the next one reads what is durable.
class room {
public:
  room(conversation_id id, writer_id writer, uint64_t epoch);
  room(const room&) = delete; // Its parts know each other.
  room& operator=(const room&) = delete;

  /// Asks for what is durable. Call once, before anything else.
  void start(moment now, actions& out);

  void step(room_event event, moment now, actions& out);
  void step(const committed& event, moment now, actions& out);
  void step(const rows& event, moment now, actions& out);

  /// Before every step: nodes may have agreed on more.
  void rule(const room_rules& x) noexcept {
    state_.rules = x;
  }

  /// Before start(). `x` must outlive the room.
  void share_policies(policy_board& x) noexcept {
    policies_.share(x);
  }

  /// Before start(): the shard may have newer webhooks than the node knows.
  void read_settings() noexcept {
    reads_settings_ = true;
  }

  /// Whenever the node has heard of newer ones.
  void follow(const settings_ptr& x) {
    take_newer(state_.settings, x);
  }

  /// When the next tick is due.
  std::chrono::microseconds next_deadline() const;

  /// Returns when its first task is due, or 0. Its shard wakes it then.
  time_us timer() const noexcept {
    return state_.timer();
  }

  /// Nothing is on its way, and nobody has used it for a while.
  bool idle(moment now) const;

  bool failed() const noexcept {
    return state_.failed();
  }

  /// Bytes of memory that it takes, about.
  size_t footprint() const noexcept;

  /// Requests that wait for an answer, and appends for the journal.
  size_t open() const noexcept {
    return backlog_.size() + log_.in_flight() + (responses_.is_holding() ? 1 : 0);
  }

  /// Asserts what must be true between two steps. Only tests call it.
  void check_invariants() const;

private:
  /// The parts that plain messages do not need. They are allocated together, on first use.
  struct rare_parts {
    explicit rare_parts(room& owner);

    room_jobs jobs;
    conversation_deletion end;
    moderation_log trail;
    case_book cases;
    housekeeping chores;
    grow_requests growing;
    revision_requests revisions;
    contact_requests contacts;
    member_requests members;
    moderation_requests moderation;
    settings_requests settings;
    search_requests search;
    file_requests files;
    link_requests links;
    report_requests reports;
    import_requests imports;
    export_requests exports;
    lease_requests leases;
    key_log_requests key_log;
    pin_requests pins;
    reaction_requests reactions;
    thread_requests followers;
    disappearing_requests disappearing;
    case_commands verdicts;
    live_clearing screens;
    core::wipes wipes;
    roster_requests rosters;
    addition_rates rates;
    core::annotations annotations;
    core::polls polls;
    core::signals signals;
    core::reminders reminders;
    scheduled_messages scheduled;
    profile_cache profiles;
    room_watchers watchers;
  };

  rare_parts& rare();

  bool is_ending() const noexcept {
    return rare_ && rare_->end.has_begun();
  }

  bool has_jobs() const noexcept {
    return rare_ && rare_->jobs.runner.size() != 0;
  }

  bool is_watched() const noexcept {
    return rare_ && rare_->watchers.is_watched();
  }

  size_t growing_messages() const noexcept {
    return rare_ ? rare_->growing.size() : 0;
  }

  /// What became durable together is told together: to tell users costs more than what there is to
  /// tell.
  struct untold {
    std::vector<stored_message> messages;
    size_t bytes = 0;
  };

  /// The part of the room that may read and write. A chore keeps its turn while it waits for rows.
  enum class turn : uint8_t { requests, tasks, index, job };

  /// What came before the room was loaded, and may have woken it.
  struct early_events {
    std::map<user_id, subscribe> wishes;
    std::map<user_id, receipt> receipts;
    std::map<user_id, ask_rest> rests;
    std::vector<command> commands;
    std::vector<place_order> places;
    std::map<session_id, watch_lease> leases;
  };

  void on(requests&& x);
  void on(dispatch&& x);
  void on(const subscribe& x);
  void on(const unsubscribe& x);
  void on(const receipt& x);
  void on(const ask_rest& x);
  void on(const resting_rooms&) {} // The shard takes it.
  void on(const outbox_delivered& x);
  void on(const user_checked& x);
  void on(const file_checked& x);
  void on(const tick& x);
  void on(const command& x);
  void on(const wipe_order& x);
  void on(const place_order& x);
  void on(const job_news& x);
  void on(const watch_lease& x);
  void on(const changed_profiles& x);
  void enqueue(waiting_request&& x);
  void follow_end_order();
  void run_deletion();
  void start_due_jobs();
  void decide_rest(const ask_rest& x);

  void load(const rows& found);

  /// Decides requests as far as is known what they need.
  void run();
  turn next_turn() const;
  bool take_turn();
  bool step_chore();
  bool decide_next();
  complaint why_shut_out(const waiting_request& x) const;
  bool ready(const waiting_request& x);
  void decide(const waiting_request& x);
  void note_flagged(seq_t head_before);
  bool is_first_change_of_watcher(const waiting_request& x) const;
  bool may_be_repeat(const waiting_request& x) const;

  /// Calls `f` with everything that decides requests.
  template <class F>
  auto ask_all(F f) {
    auto lazily = [this](auto part) { return [this, part]() -> auto& { return rare().*part; }; };
    return f(
      sends_, lazily(&rare_parts::revisions), lazily(&rare_parts::contacts),
      lazily(&rare_parts::members), lazily(&rare_parts::moderation), lazily(&rare_parts::settings),
      lists_, history_, lazily(&rare_parts::search), lazily(&rare_parts::files),
      lazily(&rare_parts::links), lazily(&rare_parts::reports), lazily(&rare_parts::trail),
      lazily(&rare_parts::growing), lazily(&rare_parts::imports), lazily(&rare_parts::exports),
      lazily(&rare_parts::leases), lazily(&rare_parts::key_log), lazily(&rare_parts::pins),
      lazily(&rare_parts::reactions), lazily(&rare_parts::followers),
      lazily(&rare_parts::disappearing), member_keys_, lazily(&rare_parts::rosters),
      lazily(&rare_parts::verdicts), lazily(&rare_parts::annotations), lazily(&rare_parts::polls),
      lazily(&rare_parts::signals), lazily(&rare_parts::reminders), lazily(&rare_parts::scheduled),
      lazily(&rare_parts::end), lazily(&rare_parts::watchers), lazily(&rare_parts::screens));
  }

  head head_for(user_id member) const;
  void load_rests();
  void release(pending_append& done, untold& news);
  void relay(outbox_added&& x);
  void publish(untold& news);
  void fail(ec code);
  void write_cursors();
  std::chrono::microseconds patience() const;

  // What operators ask (room_commands.cpp).
  ec execute(const inspect_state& x);
  ec execute(const passivate& x);
  ec execute(const dissolve& x);
  ec execute(const erase_messages& x);
  ec execute(const repeat_erasure& x);
  void show_message(uint64_t ticket, const inspect_message& which);
  facts describe() const;

  // Each step reads the first of these, which are prefetched (limits::actor_prefetch_bytes).
  bool loaded_ = false;
  fifo<waiting_request> backlog_;
  turn turn_ = turn::requests;
  bool front_has_begun_ = false; ///< The first request of the backlog may have read rows.
  size_t before_chore_ = 0; ///< Requests that are decided before the next tasks, or step of a job.
  std::chrono::microseconds last_used_{};

  room_state state_;
  lookups reads_;
  webhook_places places_;
  room_log log_;
  held_responses responses_;
  inbox_checks checks_;
  room_policies policies_;
  std::unique_ptr<job_news> end_order_; ///< Until the room is loaded, and its tenant is known.
  member_keys member_keys_;
  exactly_once results_;
  audience online_;
  member_cursors cursors_;
  absentees away_;
  push_notes notes_;
  retention_line kept_;
  room_pace pace_;

  subjects subjects_;
  redaction redaction_;
  threads threads_;
  late_writes late_;
  send_requests sends_;
  list_requests lists_;
  history_requests history_;
  room_tasks tasks_;
  block_indexer indexer_;
  std::unique_ptr<rare_parts> rare_;

  bool reads_settings_ = false;
  on_demand<early_events> early_;
};

} // namespace parley::core
