#pragma once

#include "actors/core/timeline/visibility.hpp"
#include "schema/record.hpp"

#include <boost/iterator/indirect_iterator.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace parley::core {

/// The counts that a conversation's rows give for the messages behind `read`, up to `head`.
struct unread_counts {
  seq_t read = 0;
  seq_t head = 0;
  uint32_t mentions = 0;    ///< The messages that mention the user.
  uint32_t gone = 0;        ///< Messages that have disappeared or were erased.
  time_us until = 0;        ///< Then a message may disappear, which moves no head; 0: never.
  bool any_mention = false; ///< Also one that does not count under the user's present settings.
};

/// One conversation in a user's list.
struct list_entry {
  record::mailbox box;
  seq_t head = 0;
  ordinal_t head_ordinal = 0;
  time_us head_time = 0;
  bool head_known = false;   ///< Changed by conversation_list::set_head_known only.
  bool head_doubted = false; ///< The answer counts, also if it says less ...
  bool head_asked = false;   ///< ... and was asked for since.
  bool own_known = false;    ///< Own messages are reflected in the read cursor.
  bool wrote = false;        ///< The user did, as far as is known.
  bool box_dirty = false;    ///< The read cursor moved and is not written.
  bool untold = false;       ///< Devices get the state once the head is known.
  seq_t delivered = 0;       ///< Most that any device acknowledged.
  bool receipt_due = false;  ///< Stands in a list of receipts.
  unread_counts counted;
  seq_t first = 0;          ///< What is older has expired, as far as is known.
  uint64_t revisions = 0;   ///< As in the last `head` that was asked for.
  seq_t own_upto = 0;       ///< No own message up to here was missed, as one in a lost tell may be.
  time_us notes_ticket = 0; ///< The first ticket of resting_rooms whose answer tells the head.
  time_us rest_ticket = 0;  ///< The ticket of the last ask_rest.

  /// Returns true if the conversation stands as `box.rest` says, unless it has left a note.
  bool rests() const noexcept {
    return box.rest.state == record::rest_state::granted && head <= box.rest.seq && !head_doubted;
  }

  /// Returns true if the device's cursor is `box.rest.seq`, so that its row need not be read.
  bool is_held_by(device_id x) const noexcept {
    return std::ranges::count(box.rest.holders, x) != 0;
  }

  /// Takes the count of the room. Erased messages may have been unread.
  void learn_revisions(uint64_t count) noexcept {
    if (std::exchange(revisions, count) != count)
      counted.head = 0;
  }

  /// The last seq that this user may see.
  seq_t visible_head() const noexcept {
    return visible_end(box, head);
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
    return behind() == 0 || (counted.read == box.read_seq && counted.head == head);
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

  /// Until something is written in it.
  bool hidden() const noexcept {
    auto below = box.settings.hidden_below;
    return box.left == 0 ? head_ordinal < below : below != 0;
  }
};

/// The conversations of one user, in the order of their ids. Entries keep their addresses. A pass
/// over an array of them overlaps its cache misses, which a pass over a hash table's nodes cannot.
class conversation_list {
public:
  using value_type = std::pair<const conversation_id, list_entry>;
  using iterator =
    boost::indirect_iterator<std::vector<std::unique_ptr<value_type>>::const_iterator>;

  iterator begin() const noexcept {
    return entries_.begin();
  }

  iterator end() const noexcept {
    return entries_.end();
  }

  size_t size() const noexcept {
    return entries_.size();
  }

  bool empty() const noexcept {
    return entries_.empty();
  }

  iterator find(conversation_id id) const {
    auto at = std::ranges::lower_bound(ids_, id);
    return at != ids_.end() && *at == id ? begin() + (at - ids_.begin()) : end();
  }

  /// The caller may change the tags of this entry.
  std::pair<iterator, bool> try_emplace(conversation_id id) {
    by_tag_.reset();
    if (auto found = find(id); found != end())
      return {found, false};
    auto at = ids_.insert(std::ranges::lower_bound(ids_, id), id);
    auto index = at - ids_.begin();
    entries_.insert(entries_.begin() + index, std::make_unique<value_type>(id, list_entry{}));
    return {begin() + index, true};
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
      ids_.erase(ids_.begin() + (found - begin()));
      entries_.erase(found.base());
      by_tag_.reset();
    }
  }

  void set_head_known(list_entry& x, bool yes) noexcept {
    if (&x == forgotten_.get())
      return;
    known_heads_ = known_heads_ + yes - x.head_known;
    x.head_known = yes;
    x.notes_ticket = 0;
  }

  std::vector<conversation_id> ids() const {
    return ids_;
  }

  /// Returns the rooms that have this tag. The first call after a change builds an index.
  std::span<const conversation_id> tagged(std::string_view tag) {
    if (!by_tag_) {
      by_tag_ = std::make_unique<tag_index>();
      for (auto& [id, x] : *this)
        for (auto& own : x.box.tags)
          if (auto& ids = (*by_tag_)[own]; ids.empty() || ids.back() != id)
            ids.push_back(id);
    }
    auto found = by_tag_->find(tag);
    return found == by_tag_->end() ? std::span<const conversation_id>{} : found->second;
  }

  /// Other mentions count from now on: they are counted again.
  void forget_mentions() noexcept {
    for (auto& [id, x] : *this)
      if (x.counted.any_mention)
        x.counted = {.read = x.counted.read, .gone = x.counted.gone};
  }

  size_t known_heads() const noexcept {
    return known_heads_;
  }

  /// Whether it is known of all how far they go.
  bool heads_known() const noexcept {
    return known_heads_ == entries_.size();
  }

private:
  using tag_index = std::map<std::string, std::vector<conversation_id>, std::less<>>;

  std::vector<conversation_id> ids_;
  std::vector<std::unique_ptr<value_type>> entries_; ///< One for each of `ids_`.
  std::unique_ptr<tag_index> by_tag_;
  size_t known_heads_ = 0;
  std::unique_ptr<list_entry> forgotten_;
};

} // namespace parley::core
