#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/list/conversation_heads.hpp"

#include <functional>
#include <memory>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace parley::core {

class pushes;

/// Reads a user's list from disk, and activates resting conversations when they are needed
/// (docs/decisions/0099-the-list-on-disk.md).
///
/// Activation only reads: the conversation stays in the index as it was, and readers of the index
/// skip it. It becomes durable with the first write (inbox_state::put_mailbox).
class list_store {
public:
  using continuation = std::function<void()>;
  using ids = std::vector<conversation_id>;

  /// `loaded` follows whenever no activation is under way any more.
  list_store(inbox_state& state, inbox_io& io, conversation_heads& heads, pushes& push,
             continuation loaded)
      : state_(state), io_(io), heads_(heads), pushes_(push), loaded_(std::move(loaded)) {
    // nop
  }

  /// The query that the inbox reads together with its account. It covers a short list.
  query first_query() const;

  /// Loads the active conversations, starting with the result of that query.
  void load(const std::vector<row>& first, const continuation& then);

  /// Reads own rows once all changes of the index are durable. No further change begins while a
  /// read is under way, so a chain of reads sees one state.
  void read(std::vector<query> queries, std::function<void(const rows&)> then);

  /// Commits a change of the index. The caller has checked may_write().
  void write(effect change, continuation then = [] {});

  /// Returns false while anything relies on which conversations are active.
  bool may_write() const noexcept {
    return io_.loads() == 0 && waiting_reads_ == 0 && jobs_.empty() && !heads_.has_waiters();
  }

  /// The value of `list_index::incarnation` for an index that is valid.
  uint32_t incarnation() const;

  void activate(ids which, continuation then = [] {});

  /// Finds out whether these exist, for conversation_list::contains.
  void look_up(const ids& which, continuation then);

  /// Activates the conversations in a range of the index.
  void activate_view(const key_range& range, const continuation& then);

  /// Activates all conversations that are unread or have changed.
  void activate_unread(uint64_t tenant, continuation then);

  /// Activates all conversations, and abandons the index.
  void activate_all(continuation then);

  /// Activates the conversations whose rooms have left a change note in these shards. It skips
  /// absent shards, whose notes are read when they return.
  void read_notes(shard_mask shards = UINT64_MAX);

  /// The same, together with the next list, or after a short wait for one.
  void read_notes_with_list();

  /// Activates the conversations of which a device lacks messages.
  void read_backlog(online_device& x);

  /// Calls `then` when the activations that are now under way have ended.
  void when_loaded(continuation then);

  void tick();
  std::chrono::microseconds deadline() const noexcept {
    return notes_due_at_;
  }

private:
  /// Decides from the stored cursor of this session whether a conversation is activated.
  struct lack_check {
    session_id session;
    std::shared_ptr<effect> marks;
  };

  void take_mailboxes(const std::vector<row>& found);
  void load_marked(const key_range& range, const continuation& then);
  void load_entries(ids which, const lack_check& check, const continuation& then);
  void take_entry(conversation_id id, std::span<const std::vector<row>> found,
                  const lack_check& check);
  void load_view(const key_range& range, const lack_check& check, const continuation& then);
  void load_notes(std::vector<query> queries, shard_mask shards, uint64_t job);
  uint64_t begin_job();
  void end_job(uint64_t job);

  inbox_state& state_;
  inbox_io& io_;
  conversation_heads& heads_;
  pushes& pushes_;
  continuation loaded_;
  uint32_t writes_ = 0; ///< Changes of the index that are not durable yet.
  uint32_t waiting_reads_ = 0;
  uint64_t last_job_ = 0;
  uint64_t notes_job_ = 0; ///< It waits for a list until `notes_due_at_`.
  std::chrono::microseconds notes_due_at_ = never;
  std::set<uint64_t> jobs_;
  std::vector<std::pair<uint64_t, continuation>> waiters_; ///< Each with the last job before it.
};

/// Returns the conversations at the ends of these keys.
std::vector<conversation_id> conversations_in(const std::vector<row>& found);

} // namespace parley::core
