#pragma once

#include "actors/core/inbox/delivery/cursor_writer.hpp"
#include "actors/core/inbox/delivery/receipt_queue.hpp"
#include "actors/core/inbox/list/index_writer.hpp"
#include "actors/core/inbox/list/unread_counter.hpp"
#include "schema/limits/delivery.hpp"

#include <map>
#include <memory>
#include <vector>

namespace parley::core {

/// Puts idle conversations to rest (docs/decisions/0099-the-list-on-disk.md). A pass takes them in
/// batches through these steps, and a change on the way leaves one active:
///
///   ask for the head --> count --> mark as active --> ask the room --> enter in the index
///
/// A room erases its last note when it grants a rest. So the inbox asks only once the mark is
/// durable: no later life may trust the old rest.
class conversation_rests {
public:
  conversation_rests(inbox_state& state, inbox_io& io, conversation_heads& heads, list_store& store,
                     index_writer& index, unread_counter& counter, cursor_writer& cursors,
                     receipt_queue& receipts, presence& people, pushes& push)
      : state_(state), io_(io), heads_(heads), store_(store), index_(index), counter_(counter),
        cursors_(cursors), receipts_(receipts), people_(people), pushes_(push) {
    // nop
  }

  /// For simulations: lists of any length rest, and soon.
  void be_eager() noexcept {
    is_eager_ = true;
  }

  /// The last device is about to leave. Its next login need not check the rests of what it holds.
  void note_held(const online_device& by);

  /// The last device has left.
  void after_session();

  /// A list was answered.
  void after_list();

  /// To be called after each step.
  void go_on() {
    if (state_.list.size() != active_ || state_.list.receipts_changed)
      plan();
  }

  void on(const rest_decided& x);

  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return due_at_;
  }

private:
  struct pass {
    std::vector<conversation_id> queue;
    std::vector<std::pair<conversation_id, std::chrono::microseconds>> asked; ///< For their heads.
    size_t counting = 0;                                                      ///< Batches.
    std::map<conversation_id, ask_rest> requested;
    std::chrono::microseconds ends_at{}; ///< Unless all rooms have answered before.
  };

  bool is_allowed() const;
  bool may_rest(conversation_id id, const list_entry& x) const;
  bool is_delivered(conversation_id id, const list_entry& x) const;
  void plan();
  void plan_in(std::chrono::microseconds delay);
  void begin_pass();
  void continue_pass();
  void count(const std::vector<conversation_id>& which);
  void request(const std::vector<conversation_id>& which);
  void enter(conversation_id id, const ask_rest& granted);
  void follow_receipts();
  bool has_stale_receipts() const;
  void sweep_receipts();

  inbox_state& state_;
  inbox_io& io_;
  conversation_heads& heads_;
  list_store& store_;
  index_writer& index_;
  unread_counter& counter_;
  cursor_writer& cursors_;
  receipt_queue& receipts_;
  presence& people_;
  pushes& pushes_;
  size_t active_ = 0; ///< When it last planned.
  bool is_eager_ = false;
  bool has_grown_ = false; ///< During this pass.
  bool wants_all_ = false; ///< The next pass also takes recently active conversations.
  bool is_sweeping_ = false;
  std::unique_ptr<pass> pass_;
  std::chrono::microseconds due_at_ = never;
  std::chrono::microseconds next_after_list_{};
};

} // namespace parley::core
