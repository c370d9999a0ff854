#include "actors/core/inbox/list/list_previews.hpp"

#include "actors/core/inbox/list/batched_read.hpp"
#include "actors/core/timeline/history_view.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace parley::core {

namespace {

/// The search in one conversation. It scans back from the head. Only a message of the timeline
/// raises the ordinal, so a binary search finds the start of a long run of other records.
class preview_search {
public:
  explicit preview_search(list_row& of) : row_(&of), next_(of.entry.visible_head()) {
    skip_known();
  }

  void add_queries(user_id user, batched_read& to) {
    auto id = row_->id;
    if (!now_.edits.empty())
      return to.add({keys::messages(id, now_.edits.back(), now_.edits.back())}, records_);
    if (is_done())
      return;
    if (run_)
      return to.add({keys::messages(id, middle_of_run(), middle_of_run())}, records_);
    if (scanned_ == 0)
      to.add(query::of_row(keys::conversation(id)), room_);
    from_ = next_ - std::min<seq_t>(next_, window_) + 1;
    auto is_one = from_ == next_; // The store finds single rows without an iterator.
    to.add({keys::messages(id, from_, next_), window_, limits::page_bytes, is_one}, records_);
    to.add(is_one ? query::of_row(keys::hidden(id, user, next_))
                  : query{keys::hidden(id, user, from_, next_)},
           hidden_);
    to.add(is_one ? query::of_row(keys::revised(id, next_))
                  : query{keys::revised(id, from_, next_)},
           revised_);
  }

  void take() {
    if (!now_.edits.empty())
      return take_edit();
    if (is_done())
      return;
    if (run_)
      return narrow_run();
    if (auto room = only_row<record::conversation>(std::exchange(room_, {}))) {
      view_ = history_view::of_member(row_->entry.box, room->shared_from);
      first_ = room->first;
    }
    scanned_ += window_;
    if (!records_.empty() && seq_of(records_.back()) < next_) { // The read has hit its byte limit.
      window_ = 1;
      return;
    }
    for (auto at = records_.rbegin(); at != records_.rend(); ++at)
      if (take_record(*at))
        return;
    auto stay = stay_at_or_before(view_, from_ - 1);
    next_ = stay && stay->last != 0 ? std::min(stay->last, from_ - 1) : from_ - 1;
    if (!stay || next_ < first_)
      next_ = 0;
    skip_known();
    find_run();
    window_ = std::min(4 * window_, limits::page_rows);
  }

  conversation_id conversation() const noexcept {
    return row_->id;
  }

  /// A message whose edit was not read is no preview.
  void abandon() {
    if (!now_.edits.empty())
      row_->preview = {};
  }

  /// A change of the stays may show further messages.
  void remember_in(conversation_list& all) const {
    auto at = all.find(row_->id);
    if (at == all.end() || at->second.box.version != row_->entry.box.version)
      return;
    at->second.preview = next_;
    at->second.preview_upto = row_->entry.head;
  }

private:
  /// Records with one ordinal. The first of them lies behind `after`.
  struct run {
    ordinal_t ordinal = 0;
    seq_t after = 0;
  };

  static std::optional<ordinal_t> ordinal_in(const row& x) {
    auto found = wire::decode_server(x.value);
    auto message = found ? std::get_if<wire::message>(&found->body) : nullptr;
    return message != nullptr ? std::optional{message->ordinal} : std::nullopt;
  }

  static seq_t seq_of(const row& x) {
    return keys::seq_at_end(x.key.bytes());
  }

  bool is_done() const noexcept {
    return next_ == 0 || !row_->preview.empty() || scanned_ >= limits::records_scanned;
  }

  void skip_known() {
    if (next_ <= row_->entry.preview_upto)
      next_ = std::min(next_, row_->entry.preview);
  }

  void find_run() {
    if (records_.size() < limits::page_rows || next_ <= first_)
      return;
    if (auto ordinal = ordinal_in(records_.front());
        ordinal && ordinal == ordinal_in(records_.back()))
      run_ = run{*ordinal, std::max<seq_t>(first_, 1) - 1};
  }

  seq_t middle_of_run() const noexcept {
    return run_->after + (next_ - run_->after + 1) / 2;
  }

  void narrow_run() {
    ++scanned_;
    auto middle = middle_of_run();
    if (!records_.empty() && ordinal_in(records_[0]) == run_->ordinal)
      next_ = middle;
    else
      run_->after = middle;
    if (next_ - run_->after > 1)
      return;
    run_.reset();
    window_ = 1;
    skip_known();
  }

  bool take_record(const row& x) {
    auto seq = seq_of(x);
    auto message = written(x.value);
    if (!message || message->apart || seq < first_ || !is_in_stay(view_, seq)
        || std::ranges::binary_search(hidden_, seq, {}, seq_of))
      return false;
    if (auto at = std::ranges::find(revised_, seq, seq_of); at != revised_.end()) {
      auto now = record::decode<record::revised>(at->value.bytes()).value_or(record::revised{});
      if (now.recalled != 0)
        return false;
      now_.edits = std::move(now.edits);
      std::erase_if(now_.edits, [this](seq_t edit) { return !is_in_stay(view_, edit); });
    }
    next_ = seq;
    row_->preview = x.value;
    return true;
  }

  /// If the message was recalled since it was read, the search goes on.
  void take_edit() {
    auto now = std::exchange(now_, {});
    auto edit = records_.empty() ? std::nullopt : wire::decode_server(records_[0].value);
    if (edit && std::holds_alternative<wire::revision>(std::get<wire::message>(edit->body).body)) {
      row_->preview = present(row_->preview, now, records_[0].value);
      return;
    }
    row_->preview = {};
    --next_;
  }

  list_row* row_;
  seq_t next_; ///< The user can see no later message.
  seq_t from_ = 0;
  seq_t first_ = 0;
  size_t window_ = 1;
  size_t scanned_ = 0;
  std::optional<run> run_; ///< While its start is searched for.
  history_view view_;
  record::revised now_; ///< Only the edits of the message that was found.
  std::vector<row> room_;
  std::vector<row> records_;
  std::vector<row> hidden_;
  std::vector<row> revised_;
};

void drop_searches(std::vector<preview_search>& all, shard_mask absent) {
  for (auto& x : all)
    if (is_in(absent, x.conversation()))
      x.abandon();
  std::erase_if(all, [absent](auto& x) { return is_in(absent, x.conversation()); });
}

void continue_searches(inbox_state& state, inbox_io& io,
                       const std::shared_ptr<std::vector<preview_search>>& all,
                       const std::function<void(bool)>& then) {
  drop_searches(*all, state.list.absent.all());
  batched_read queries{state.list.absent};
  for (auto& x : *all)
    x.add_queries(state.id, queries);
  if (queries.empty()) {
    for (auto& x : *all)
      x.remember_in(state.list);
    return then(true);
  }
  queries.run(io, true, [&state, &io, all, start = state.list.absent.now(), then](bool ok) {
    if (!ok)
      return then(false);
    drop_searches(*all, state.list.absent.since(start));
    for (auto& x : *all)
      x.take();
    continue_searches(state, io, all, then);
  });
}

} // namespace

void find_previews(inbox_state& state, inbox_io& io, const list_rows& rows,
                   std::function<void(bool)> then) {
  auto all = std::make_shared<std::vector<preview_search>>(rows->begin(), rows->end());
  continue_searches(state, io, all, [rows, then = std::move(then)](bool ok) { then(ok); });
}

} // namespace parley::core
