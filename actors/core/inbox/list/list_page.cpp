#include "actors/core/inbox/list/list_page.hpp"

#include "actors/core/inbox/delivery/delivery_rule.hpp"
#include "actors/core/inbox/list/batched_read.hpp"
#include "actors/core/inbox/list/list_changes.hpp"
#include "actors/core/inbox/list/list_previews.hpp"
#include "actors/core/timeline/present.hpp"
#include "actors/core/timeline/recent_revisions.hpp"
#include "actors/core/timeline/tombstone.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <deque>
#include <utility>

namespace parley::core {

namespace {

/// Returns the messages that have changed after `seen` revisions, or none if some are not known.
std::vector<seq_t> revised_seqs(const record::conversation& room, const record::member& member,
                                uint64_t seen) {
  std::vector<seq_t> result;
  auto of_room = seen - std::min<uint64_t>(seen, member.hides); // This may name too many.
  if ((room.revisions > of_room && !revised_after(room.recent, of_room, result))
      || (member.hides != 0 && !(member.own && revised_after(member.own->hidden, seen, result))))
    return {};
  std::ranges::sort(result);
  result.erase(std::unique(result.begin(), result.end()), result.end());
  return result;
}

/// The reads that are under way own it.
class page_reader : public std::enable_shared_from_this<page_reader> {
public:
  page_reader(inbox_state& state, inbox_io& io, list_rows rows, page_options options,
              std::function<void(wire::conversations_page*)> then)
      : state_(state), io_(io), rows_(std::move(rows)), options_(options), then_(std::move(then)),
        found_(rows_->size()) {
    // nop
  }

  void begin() {
    batched_read queries{state_.list.absent};
    for (size_t i = 0; i < found_.size(); ++i)
      add_queries(i, queries);
    queries.run(io_, false, [self = shared_from_this()](bool ok) {
      ok ? self->read_lagging() : self->then_(nullptr);
    });
  }

private:
  struct room_rows {
    std::vector<row> last;
    std::vector<row> hidden;
    std::vector<row> room;
    std::vector<row> member;

    seq_t last_seq() const {
      return last.empty() ? 0 : keys::seq_at_end(last[0].key.bytes());
    }
  };

  bool is_revised(const list_row& x) const {
    return options_.revised_since && x.entry.box.stamp.revised > *options_.revised_since;
  }

  /// The rest of a current member has the first seq, and a preview that is not hidden.
  static bool is_settled(const list_row& x) {
    return x.resting && x.entry.box.left == 0;
  }

  /// The room's shared history decides whether a member who joined later sees an edit.
  static bool may_end_with_edit(const list_row& x) {
    return x.entry.box.joined > 1 && x.entry.preview != x.entry.head;
  }

  void add_queries(size_t i, batched_read& to) {
    auto& x = (*rows_)[i];
    add_last(i, x.entry.last_visible(), to);
    auto needs_member = options_.data || is_revised(x);
    if (needs_member || !is_settled(x) || may_end_with_edit(x))
      to.add(query::of_row(keys::conversation(x.id)), found_[i].room);
    if (needs_member)
      to.add(query::of_row(keys::member(x.id, state_.id)), found_[i].member);
  }

  void add_last(size_t i, seq_t seq, batched_read& to) {
    auto& x = (*rows_)[i];
    to.add({.range = keys::messages(x.id, 0, seq), .last = true}, found_[i].last);
    if (!is_settled(x) || seq != x.entry.preview)
      to.add(query::of_row(keys::hidden(x.id, state_.id, seq)), found_[i].hidden);
  }

  /// A replica on this node may lag behind the head that its room has told, most of all after a
  /// start. Its leader is asked then. If that fails, the page shows the older message. A room tells
  /// a former member nothing, so there is no way to notice a lag, and the leader is always asked.
  void read_lagging() {
    batched_read queries{state_.list.absent};
    for (size_t i = 0; i < found_.size(); ++i) {
      auto& x = (*rows_)[i];
      learn_first(x.entry, found_[i].room);
      auto head = x.entry.last_visible();
      auto lags = found_[i].last_seq() < head && head >= x.entry.first;
      if (lags || is_revised(x) || (state_.in_cluster && x.entry.box.left != 0))
        add_queries(i, queries);
    }
    queries.run(io_, true, [self = shared_from_this()](bool) {
      for (size_t i = 0; i < self->found_.size(); ++i)
        learn_first((*self->rows_)[i].entry, self->found_[i].room);
      self->skip_asides();
    });
  }

  /// Replaces each last record that is not shown by the last one that is.
  void skip_asides() {
    batched_read queries{state_.list.absent};
    for (size_t i = 0; i < found_.size(); ++i)
      if (auto aside = found_[i].last.empty() ? 0 : wire::peek_aside(found_[i].last[0].value))
        add_last(i, last_in_stays((*rows_)[i].entry.box, found_[i].last_seq() - aside), queries);
    queries.run(io_, true, [self = shared_from_this()](bool) { self->read_previews(); });
  }

  /// An edit would be a later record, and any other change of the message would have ended the
  /// rest. So every replica that has the record has the preview, and no leader needs to be asked.
  static bool is_own_preview(const list_row& x, const room_rows& found) {
    auto head = x.entry.head;
    if (!is_settled(x) || x.entry.preview != head || found.last_seq() != head
        || head < x.entry.first || head == 0)
      return false;
    auto message = written(found.last[0].value);
    return message && !message->apart;
  }

  void read_previews() {
    if (!options_.previews)
      return finish();
    for (size_t i = 0; i < found_.size(); ++i)
      if (is_own_preview((*rows_)[i], found_[i]))
        (*rows_)[i].preview = found_[i].last[0].value;
    find_previews(state_, io_, rows_, [self = shared_from_this()](bool ok) {
      ok ? self->finish() : self->then_(nullptr);
    });
  }

  /// A row must not undo what a device was told meanwhile. But if only messages have come, a row
  /// with a preview stays as it was selected, so that its head, counts and preview agree.
  const list_entry& newest_state(const list_row& x) const {
    auto at = state_.list.find(x.id);
    if (at == state_.list.end())
      return x.entry;
    auto& now = at->second.box;
    auto& then = x.entry.box;
    auto is_same =
      now.read_seq == then.read_seq && now.version == then.version && now.settings == then.settings;
    return options_.previews && is_same ? x.entry : at->second;
  }

  /// The member's row decides, for an inbox hears late of a removal. It is read after the room's.
  void add_members_part(const list_row& x, const room_rows& found, wire::conversation& to) {
    auto member = only_row<record::member>(found.member);
    auto room = member ? only_row<record::conversation>(found.room) : std::nullopt;
    if (!member || !room || member->left != 0)
      return;
    if (is_revised(x) && room->revisions + member->hides >= x.entry.box.stamp.revisions)
      to.revised_seqs = revised_seqs(
        *room, *member, revisions_seen(x.entry.box.stamp, options_.revised_since.value_or(0)));
    if (!options_.data)
      return;
    to.data = texts_.emplace_back(std::move(room->data));
    to.member_data = texts_.emplace_back(std::move(member->data));
  }

  void finish() {
    wire::conversations_page page;
    page.conversations.reserve(found_.size());
    size_t bytes = 0;
    for (size_t i = 0; i < found_.size(); ++i) {
      auto& x = (*rows_)[i];
      auto& found = found_[i];
      auto& entry = newest_state(x);
      auto shown = describe(x.id, entry);
      if (!entry.head_known && state_.list.absent.contains(x.id))
        shown.head = entry.least_head();
      if (!found.last.empty() && found.last_seq() >= x.entry.first) {
        auto& last = found.last[0].value;
        if (!found.hidden.empty())
          last = tombstone_of(last, {wire::tombstone_kind::hidden, 0});
        else if (x.entry.box.joined > 1 || x.entry.first > 1)
          last = without_unseen_edit(last, view_of(x.entry, found.room), x.entry.first);
        shown.last = last.bytes();
      }
      shown.preview = x.preview.bytes();
      shown.kept_from = x.entry.first;
      shown.revised = is_revised(x);
      add_members_part(x, found, shown);
      bytes += shown.last.size() + shown.preview.size() + shown.data.size()
               + shown.member_data.size() + shown.revised_seqs.size() * sizeof(seq_t);
      page.more = bytes > limits::page_bytes && i != 0;
      if (page.more)
        break;
      page.conversations.push_back(std::move(shown));
    }
    then_(&page);
  }

  inbox_state& state_;
  inbox_io& io_;
  list_rows rows_;
  page_options options_;
  std::function<void(wire::conversations_page*)> then_;
  std::vector<room_rows> found_;
  std::deque<std::string> texts_; ///< The page points into them.
};

} // namespace

void read_page(inbox_state& state, inbox_io& io, list_rows rows, page_options options,
               std::function<void(wire::conversations_page*)> then) {
  std::make_shared<page_reader>(state, io, std::move(rows), options, std::move(then))->begin();
}

} // namespace parley::core
