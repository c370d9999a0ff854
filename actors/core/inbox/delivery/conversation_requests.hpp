#pragma once

#include "actors/core/base/rate_limit.hpp"
#include "actors/core/inbox/delivery/conversation_heads.hpp"
#include "actors/core/inbox/delivery/conversation_rests.hpp"
#include "actors/core/inbox/delivery/list_changes.hpp"
#include "actors/core/inbox/delivery/listed_tenants.hpp"
#include "actors/core/inbox/delivery/receipt_queue.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/push/pushes.hpp"

#include <functional>
#include <optional>
#include <vector>

namespace parley::core {

/// The conversation list as the user sees it: in which order, what is unread, what the user made of
/// each. Requests wait until the heads are known that they need.
class conversation_requests {
public:
  conversation_requests(inbox_state& state, inbox_io& io, conversation_heads& heads,
                        conversation_rests& rests, receipt_queue& receipts, presence& people,
                        pushes& push);

  void decide(const waiting_request& x, const wire::read& body);
  void decide(const waiting_request& x, const wire::list_conversations& body);
  void decide(const waiting_request& x, const wire::change_conversation& body);

  // Requests about all conversations (conversation_requests_wide.cpp).
  void decide(const waiting_request& x, const wire::search_all& body);
  void decide(const waiting_request& x, const wire::unread_threads& body);
  void decide(const waiting_request& x, const wire::list_scheduled& body);
  void decide(const waiting_request& x, const wire::read_all& body);
  void decide(const waiting_request& x, const wire::query_rooms& body);
  void decide(const waiting_request& x, const wire::ask_delivery& body);
  void execute(uint64_t ticket, const explain_delivery& x);

  /// All heads are known.
  void go_on();

  /// Nobody is there any more who asked.
  void forget();

  /// The devices are gone, but somebody without one waits.
  void ask_again();

private:
  /// The conversations of one page, and how many there are on all.
  struct selection {
    std::vector<conversation_id> ids;
    uint32_t total = 0;
    bool more = false;
    bool sums = false; ///< And what is unread in all that are shown.
    std::optional<list_changes> changes{};
  };

  bool must_ask() const noexcept;

  /// Returns false if the request waits for heads, or was refused for its rate.
  bool admits_wide(const waiting_request& x, bool needs_heads = true);

  /// Null if the request was refused, or waits until it is known how far that one goes.
  list_entry* entry_or_wait(const waiting_request& x, conversation_id id, seq_t named);
  void mark_read(const waiting_request& x, const wire::cursor& to);
  void read_all_that_expired(const waiting_request& x, conversation_id id);
  void move_read_cursor(const waiting_request& x, conversation_id id, seq_t seq, ordinal_t ordinal);
  ec apply(list_entry& of, const wire::change_conversation& what) const;
  void put_box(effect& change, conversation_id id);
  void tell_devices(conversation_id id, session_id except);
  void write_box(const waiting_request& x, conversation_id id);
  void show_state(const waiting_request& x, conversation_id id);

  void count_unread(std::vector<conversation_id> in, const std::function<void()>& then);

  /// Calls `use` with each conversation that a list with this tag depends on: the rooms that have
  /// the tag, and the conversations of the badge. A list without a tag depends on all.
  void for_each_concerned(std::string_view tag,
                          const std::function<void(conversation_id, list_entry&)>& use) const;
  bool knows_heads(std::string_view tag) const;

  void show_list(const waiting_request& x);
  void ask_for_page(const waiting_request& x);
  selection select(const waiting_request& request) const;
  std::vector<conversation_id> not_counted(std::string_view tag, bool hidden_too) const;
  void show_changes(const waiting_request& x);
  void show_page(const waiting_request& x, const selection& what);
  void complete_lasts(const selection& what, const std::vector<query>& asked, const rows& found,
                      const std::function<void(const rows&)>& then);
  void skip_asides(const selection& what, const rows& found,
                   const std::function<void(const rows&)>& then);
  void replace_results(const rows& found, const std::vector<size_t>& places,
                       std::vector<query> again, const std::function<void(const rows&)>& then);
  void answer_page(const waiting_request& x, const selection& what, const rows& found);
  void sum_up(const waiting_request& request, wire::conversations_page& page) const;

  inbox_state& state_;
  inbox_io& io_;
  conversation_heads& heads_;
  conversation_rests& rests_;
  receipt_queue& receipts_;
  presence& people_;
  pushes& pushes_;
  listed_tenants tenants_;
  std::vector<waiting_request> waiting_;
  std::chrono::microseconds order_kept_until_{};
  std::string tag_of_order_;
  rate_limit wide_rate_;
  bool going_on_ = false;
};

} // namespace parley::core
