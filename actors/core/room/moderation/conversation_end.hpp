#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/moderation/case_book.hpp"
#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/exactly_once.hpp"
#include "actors/core/room/timeline/retention_line.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <chrono>
#include <memory>
#include <vector>

namespace parley::core {

/// Deletes a conversation with its tenant. Nothing is left, so that its id can be imported again.
///
///   outsiders leave --> outsiders forget it --> files are let go --> rows --> its own row
///
/// A backend's deletion takes the same steps, but retention lets the files go, and some rows stay
/// (conversation_deletion.hpp).
///
/// Each step begins when the conversation's outbox is empty. The order comes again until the last
/// one is durable, and a later life of the room begins anew with what is left. Meanwhile the room
/// does nothing else.
class conversation_end {
public:
  conversation_end(room_state& room, room_log& log, lookups& reads, case_book& cases,
                   retention_line& kept, exactly_once& results)
      : room_(room), log_(log), reads_(reads), cases_(cases), kept_(kept), results_(results) {
    // nop
  }

  bool ready(const waiting_request& x, const wire::delete_conversation& body);
  void decide(const waiting_request& x, const wire::delete_conversation& body);

  /// Begins the deletion that the conversation's row names.
  void resume_deletion();

  /// Begins the deletion with the tenant. Later it takes any order.
  void begin(const tenant_news& order);

  /// Returns the refusal of requests that come meanwhile. A direct chat will take them again.
  ec refusal() const noexcept {
    if (!work_->by_backend || !room_.is_direct())
      return ec::unknown_conversation;
    return room_.rules.writes_fail ? ec::storage_full : ec::retry;
  }

  /// Returns that refusal, or for a repeat of the deletion that it is pending.
  wire::server_body answer_to(const waiting_request& x) const;

  /// Returns whether the request joins a direct chat's deletion with an idempotency key. That key
  /// must be stored, or its retry would delete later messages.
  bool joins(const waiting_request& x) const {
    return name_to_store(x) != 0;
  }

  /// Stores such a key, and sends the answer when all earlier writes are durable.
  void answer(const waiting_request& x);

  bool has_begun() const noexcept {
    return work_ != nullptr;
  }

  /// Takes the next step if the last one is durable.
  void go_on();

  /// Returns true once all is deleted. The room's state is then out of date.
  bool is_done() const noexcept {
    return work_->next == stage::done && log_.is_settled();
  }

  std::chrono::microseconds deadline() const noexcept {
    return work_->look_at;
  }

private:
  enum class stage : uint8_t { leave, forget, files, rows, own_row, done };

  struct work {
    outbox_confirmed confirms;
    stage next = stage::leave;
    seq_t from = 0;                  ///< The first message that this stage has not read.
    std::vector<key_range> ranges{}; ///< What is left of the other rows.
    std::chrono::microseconds look_at = never;
    bool by_backend = false;
  };

  const wire::delete_conversation* repeat_in(const waiting_request& x) const;
  uint64_t name_to_store(const waiting_request& x) const;
  void step(const rows& found);
  void tell_lists();
  void tell_outsiders(bool leaves);
  void let_files_go(const std::vector<row>& messages, const std::vector<row>& cases);
  void erase_rows(const rows& found);
  void erase_own_row();

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  case_book& cases_;
  retention_line& kept_;
  exactly_once& results_;
  std::unique_ptr<work> work_;
};

} // namespace parley::core
