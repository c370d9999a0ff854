#include "actors/core/keeper/shard/held_copies.hpp"

#include "schema/identity.hpp"
#include "schema/limits/safety.hpp"
#include "schema/limits/webhooks.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

constexpr auto under_way_for = limits::webhook_answer_within + 2 * limits::webhook_shard_within;

/// Forgetting looks at all words, so it is not done for each order.
constexpr std::chrono::seconds forget_every{1};

} // namespace

held_copies::held_copies(writer_state& state, writer_io& io) : state_(state), io_(io) {
  // nop
}

void held_copies::take(const wipe_order& x) {
  if (state_.now.steady >= forget_at_) {
    forget_at_ = state_.now.steady + forget_every;
    erased_.forget_expired(state_.now.steady);
  }
  if (std::max(orders_.size(), erased_.size()) >= limits::copy_orders
      || !unconfirmed_.emplace(x.confirms.conversation, x.confirms.version).second)
    return;
  orders_.push_back(x);
  erased_.keep(x, never);
  if (!searching_)
    begin_pass();
}

void held_copies::note_deletions(const effect& x) {
  for (auto& row : x.rows)
    if (searching_ && row.value.empty())
      deleted_.insert(row.key);
}

/// Waits for appends in flight, because reads do not see them.
void held_copies::begin_pass() {
  searching_ = true;
  if (io_.appends() == 0)
    search_all();
  else
    io_.commit({}, [this] { search_all(); });
}

/// An event that becomes a dead letter during the pass goes through without_erased.
void held_copies::search_all() {
  auto shard = shard_of(state_.id);
  search(keys::notices(shard), &erased_words::of_notice,
         [this, shard, served = unconfirmed_.size()] {
           search(keys::person_events(shard), &erased_words::of_event, [this, shard, served] {
             search(keys::dead_letters(shard), &erased_words::of_event, [this, served] {
               effect mark;
               state_.mark_for_purge(mark);
               io_.commit(std::move(mark), [this, served] { end_pass(served); });
             });
           });
         });
}

void held_copies::search(key_range rows, eraser erase, std::function<void()> then) {
  auto erase_page = [this, erase](const std::vector<row>& page) {
    effect change;
    for (auto& row : page)
      if (auto now = (erased_.*erase)(row); now && !deleted_.contains(row.key))
        change.put(row.key, *std::move(now));
    if (!change.empty())
      io_.commit(std::move(change), [] {});
  };
  io_.read_pages(rows, erase_page, [this, then = std::move(then)] { io_.commit({}, then); });
}

void held_copies::end_pass(size_t served) {
  searching_ = false;
  deleted_.clear();
  needed_until_ = state_.now.steady + under_way_for;
  for (; served != 0; --served, orders_.pop_front()) {
    auto& x = orders_.front();
    erased_.keep(x, needed_until_);
    unconfirmed_.erase({x.confirms.conversation, x.confirms.version});
    state_.out->tell_relay(shard_of(x.confirms.conversation), x.confirms);
  }
  for (auto& later : orders_) // It may have the same words.
    erased_.keep(later, never);
  if (!orders_.empty())
    begin_pass();
}

effect held_copies::without_erased(const effect& rows_of_dispatcher) const {
  effect result;
  result.cleared = rows_of_dispatcher.cleared;
  for (auto& row : rows_of_dispatcher.rows) {
    auto may_have = erased_.size() != 0 && !row.value.empty();
    result.put(row.key, may_have ? erased_.of_event(row).value_or(row.value) : row.value);
  }
  return result;
}

} // namespace parley::core
