#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "actors/core/inbox/list/conversation_rests.hpp"
#include "actors/core/inbox/list/list_changes.hpp"
#include "actors/core/inbox/list/list_selection.hpp"
#include "actors/core/inbox/push/pushes.hpp"

#include <functional>
#include <set>

namespace parley::core {

/// Answers the requests about a user's whole list, and pushes changed rows to the devices that have
/// asked for them.
class list_answers {
public:
  list_answers(inbox_state& state, inbox_io& io, conversation_heads& heads, list_store& store,
               unread_counter& counter, conversation_rests& rests, pushes& push)
      : state_(state), io_(io), heads_(heads), store_(store), counter_(counter), rests_(rests),
        pushes_(push) {
    // nop
  }

  void decide(const waiting_request& x, const wire::list_conversations& body);
  void decide(const waiting_request& x, const wire::search_all& body);
  void decide(const waiting_request& x, const wire::unread_threads& body);
  void decide(const waiting_request& x, const wire::list_scheduled& body);
  void decide(const waiting_request& x, const wire::query_rooms& body);

  /// Refuses a request across conversations that comes too fast.
  bool admits_wide(const waiting_request& x);

  /// Calls `then` once the active conversations are current and counted. Refuses the request with
  /// `retry` if a shard is absent.
  void when_complete(const waiting_request& x, std::function<void()> then);

  /// The counts or the preview of a conversation may have changed.
  void push_soon(conversation_id id);

  /// The user has only read the conversation. The device of the session `informed` gets the counts
  /// in an answer.
  void push_counts_soon(conversation_id id, session_id informed = {});

  /// The end of a timed mute changes the totals, so the row is pushed then.
  void expect_end_of_mute(const list_entry& x);

  void tick();
  std::chrono::microseconds deadline() const noexcept {
    auto next = is_pushing_ ? never : push_at_;
    return unmute_at_ == wire::for_ever ? next
                                        : std::min(next, state_.now.look_at_timer(unmute_at_));
  }

private:
  /// The beginning of a request, for absent_shards::since.
  using start = absent_shards::mark;

  void when_current(const waiting_request& x, std::function<void(start)> then);
  void prepare(bool asks_rooms, const std::function<void(bool)>& then);
  void probe(const waiting_request& x, std::string_view page);
  void show(const waiting_request& x, start began);
  void show_list(const waiting_request& x, start began);
  void show_changes(const waiting_request& x, start began);
  bool keep_stale_rows(const waiting_request& x, start began, const wire::conversations_page& page);
  void answer(const waiting_request& x, start began, const list_selection& found,
              const std::shared_ptr<const list_changes>& changes);
  void add_totals(const list_selection& found, bool of_shown, wire::conversations_page& to) const;
  bool has_row_updates() const;
  void push_unmuted();
  void push_counts();
  void push_rows(const std::vector<conversation_id>& which, std::vector<uint64_t> tenants,
                 start began);
  void push_page(uint64_t tenant, wire::conversations_page& page);

  inbox_state& state_;
  inbox_io& io_;
  conversation_heads& heads_;
  list_store& store_;
  unread_counter& counter_;
  conversation_rests& rests_;
  pushes& pushes_;
  rate_limit wide_rate_;
  std::set<conversation_id> to_push_;
  std::vector<conversation_id> counts_to_push_;
  std::chrono::microseconds push_at_ = never;
  time_us unmute_at_ = wire::for_ever; ///< The next end of a timed mute.
  bool is_pushing_ = false;
};

} // namespace parley::core
