#pragma once

#include "actors/core/inbox/list/absent_shards.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace parley::core {

/// The counts that a conversation's rows give for the messages behind `read`, up to `head`.
struct unread_counts {
  seq_t read = 0;
  seq_t head = 0;
  uint32_t mentions = 0;    ///< The messages that mention the user.
  uint64_t gone = 0;        ///< Messages that do not count.
  time_us until = 0;        ///< Then a message may disappear, which moves no head; 0: never.
  bool any_mention = false; ///< Also one that does not count under the user's present settings.
  uint32_t changes = 0;     ///< As in `list_entry`, when the rows were read.
};

/// One conversation in a user's list.
struct list_entry {
  record::mailbox box;
  seq_t head = 0;
  ordinal_t head_ordinal = 0;
  time_us head_time = 0;
  time_us head_sort_time = 0; ///< As in `head`.
  bool head_known = false;    ///< Changed by conversation_list::set_head_known only.
  bool head_doubted = false;  ///< The next answer counts, also if it says less.
  bool subscribed = false;
  bool outdated = false;    ///< The room has told of a change since its head was asked for.
  bool queued = false;      ///< It waits in the queue of conversation_heads.
  bool marked = false;      ///< The index has it as active.
  bool own_known = false;   ///< Own messages are reflected in the read cursor.
  bool wrote = false;       ///< The user did, as far as is known.
  bool box_dirty = false;   ///< The read cursor moved and is not written.
  bool untold = false;      ///< Devices get the state once the head is known.
  seq_t delivered = 0;      ///< Most that any device acknowledged.
  bool receipt_due = false; ///< Stands in a list of receipts.
  unread_counts counted;
  seq_t first = 0;         ///< What is older has expired, as far as is known.
  uint64_t revisions = 0;  ///< As in the last `head` that was asked for.
  seq_t own_upto = 0;      ///< No own message up to here was missed, as one in a lost tell may be.
  uint32_t changes = 0;    ///< Rises when counts may have changed without a new message.
  time_us head_ticket = 0; ///< The open question for the head. Answers to earlier ones are ignored.
  time_us rest_ticket = 0; ///< The open request for a rest. A change withdraws it.
  seq_t preview = 0;       ///< The user can see no message after this one ...
  seq_t preview_upto = 0;  ///< ... up to this seq.
  device_id held_by;       ///< The device that disconnected last had all records ...
  seq_t held_upto = 0;     ///< ... up to this seq.

  uint8_t thread_mentions = 0;     ///< Those that count under the user's present settings.
  bool any_thread_mention = false; ///< Also one that does not.

  /// In a cluster: the shard is absent unless the room has answered by then. 0: no question is
  /// open.
  std::chrono::microseconds head_due_at{};

  /// Takes the room's count of revisions and its first seq. Returns true if either has risen.
  bool learn_changes(uint64_t count, seq_t kept_from) noexcept {
    if (count <= revisions && kept_from <= first)
      return false;
    revisions = std::max(revisions, count);
    first = std::max(first, kept_from);
    ++changes;
    return true;
  }

  /// The last seq that this user may see.
  seq_t visible_head() const noexcept {
    return visible_end(box, head);
  }

  /// A lower bound of visible_head(), for a room that does not answer.
  seq_t least_head() const noexcept {
    return visible_end(box, std::max(head, box.read_seq));
  }

  /// The last record that the user may see, or 0.
  seq_t last_visible() const noexcept {
    return last_in_stays(box, head);
  }

  /// The messages behind the read cursor, with those that are gone.
  uint64_t behind() const noexcept {
    auto any = box.left == 0 && head_ordinal > box.read_ordinal;
    return any ? head_ordinal - box.read_ordinal : 0;
  }

  /// It may be too large unless is_counted().
  uint64_t unread() const noexcept {
    return behind()
           - (counted.read == box.read_seq ? std::min<uint64_t>(counted.gone, behind()) : 0);
  }

  /// Whether the mentions and the gone messages behind the read cursor are counted.
  bool is_counted() const noexcept {
    return behind() == 0
           || (counted.read == box.read_seq && counted.head == head && counted.changes == changes);
  }

  /// Has them counted again if a message may have disappeared since.
  void doubt_counts(time_us now) noexcept {
    if (counted.until != 0 && counted.until <= now)
      counted.head = 0;
  }

  /// When something happened in it last.
  time_us active() const noexcept {
    return follows_head(box, head) ? head_time : box.since;
  }

  /// When its last message was written, or the user has joined it.
  time_us sort_time() const noexcept {
    if (follows_head(box, head))
      return head_sort_time != 0 ? head_sort_time : head_time;
    return box.sort_time != 0 ? box.sort_time : box.since;
  }

  /// Until something is written in it.
  bool hidden() const noexcept {
    auto below = box.settings.hidden_below;
    return box.left == 0 ? head_ordinal < below : below != 0;
  }
};

/// The active conversations of one user. The others rest on disk (list_store.hpp).
class conversation_list {
public:
  using iterator = std::map<conversation_id, list_entry>::iterator;

  bool indexed = false;          ///< Otherwise all conversations are active.
  bool loading = false;          ///< Resting conversations may be about to become active.
  bool receipts_changed = false; ///< Resting conversations may need new receipts.

  /// Whether conversations that are not active exist, as far as they were looked up.
  std::map<conversation_id, bool> looked_up;

  absent_shards absent;

  auto begin() noexcept {
    return entries_.begin();
  }

  auto end() noexcept {
    return entries_.end();
  }

  auto begin() const noexcept {
    return entries_.begin();
  }

  auto end() const noexcept {
    return entries_.end();
  }

  size_t size() const noexcept {
    return entries_.size();
  }

  auto find(conversation_id id) {
    return entries_.find(id);
  }

  auto find(conversation_id id) const {
    return entries_.find(id);
  }

  bool is_active(conversation_id id) const {
    return entries_.contains(id);
  }

  /// The event that asks must name the conversation in list_needs.cpp.
  bool contains(conversation_id id) const {
    auto at = looked_up.find(id);
    return is_active(id) || (at != looked_up.end() && at->second);
  }

  std::pair<iterator, bool> try_emplace(conversation_id id) {
    looked_up.erase(id);
    return entries_.try_emplace(id);
  }

  /// What is known of a conversation; of one that was forgotten meanwhile, nothing.
  list_entry& at(conversation_id id) {
    if (auto found = find(id); found != end())
      return found->second;
    if (!forgotten_)
      forgotten_ = std::make_unique<list_entry>();
    *forgotten_ = {};
    forgotten_->box.joined = forgotten_->box.left = 1;
    forgotten_->head_known = true;
    return *forgotten_;
  }

  void erase(conversation_id id) {
    if (auto found = find(id); found != end()) {
      set_head_known(found->second, false);
      entries_.erase(found);
    }
  }

  void set_head_known(list_entry& x, bool yes) noexcept {
    if (&x == forgotten_.get())
      return;
    known_heads_ = known_heads_ + yes - x.head_known;
    x.head_known = yes;
  }

  /// In ascending order.
  std::vector<conversation_id> ids() const {
    std::vector<conversation_id> result;
    result.reserve(entries_.size());
    for (auto& [id, x] : entries_)
      result.push_back(id);
    return result;
  }

  /// Other mentions count from now on: they are counted again.
  void forget_mentions() noexcept {
    for (auto& [id, x] : *this) {
      x.outdated = x.outdated || x.any_thread_mention;
      if (x.counted.any_mention)
        x.counted = {.read = x.counted.read, .gone = x.counted.gone, .any_mention = true};
    }
  }

  size_t known_heads() const noexcept {
    return known_heads_;
  }

  /// Whether it is known of all how far they go.
  bool heads_known() const noexcept {
    return known_heads_ == entries_.size() && !loading;
  }

  /// The same, except for the conversations of absent shards.
  bool present_heads_known() const noexcept {
    auto is_settled = [this](auto& x) { return x.second.head_known || absent.contains(x.first); };
    return absent.all() == 0 ? heads_known()
                             : !loading && std::ranges::all_of(entries_, is_settled);
  }

private:
  std::map<conversation_id, list_entry> entries_;
  size_t known_heads_ = 0;
  std::unique_ptr<list_entry> forgotten_;
};

} // namespace parley::core
