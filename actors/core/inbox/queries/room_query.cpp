#include "actors/core/inbox/queries/room_query.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/inbox/queries/wide_probes.hpp"
#include "actors/core/timeline/room_order.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/limits/additions.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <memory>

namespace parley::core {

namespace {

/// The reads that are under way own it.
class room_query : public std::enable_shared_from_this<room_query> {
public:
  room_query(inbox_state& state, inbox_io& io, list_store& store, waiting_request x)
      : state_(state), io_(io), store_(store), request_(std::move(x)),
        asked_(std::get<wire::query_rooms>(request_.what.body)),
        most_(asked_.limit == 0 ? limits::queried_rooms : rows_of_page(asked_.limit)),
        after_(wide_cursor::from(asked_.page)->after) {
    // nop
  }

  void go_on() {
    if (!is_full() && !candidates_.empty())
      read_rooms();
    else if (!is_full() && index_goes_on_ && reads_++ < limits::reads_per_filtered_page)
      asked_.name.empty() ? read_index() : read_list();
    else
      answer();
  }

private:
  bool is_full() const noexcept {
    return page_.rooms.size() == most_ || bytes_ > limits::page_bytes;
  }

  bool has_tags(const std::vector<std::string>& own) const {
    return std::ranges::all_of(asked_.tags,
                               [&own](auto tag) { return std::ranges::count(own, tag) != 0; });
  }

  /// Ids spread evenly, so a shard seldom has more of one page.
  size_t rows_per_shard() const noexcept {
    return most_ / 32 + 3;
  }

  void read(std::vector<query> queries, void (room_query::*take)(const rows&)) {
    auto then = [self = shared_from_this(), take](const rows& found) {
      if (found.code != ec::none)
        return self->io_.refuse(self->request_, ec::retry);
      (*self.*take)(found);
      self->go_on();
    };
    io_.load_elsewhere(std::move(queries), then, true);
  }

  /// The last row is a candidate in any case, so that the position moves past direct chats.
  void read_list() {
    auto what = query_behind(state_, *request_.from, after_);
    what.current = true;
    what.by_sort_time = true;
    what.tags.assign(asked_.tags.begin(), asked_.tags.end());
    select_rows(state_, store_, what, [self = shared_from_this()](const list_selection& found) {
      for (auto& x : *found.rows)
        if (x.entry.box.kind != wire::conversation_kind::direct
            || (found.more && &x == &found.rows->back())) {
          self->candidates_.push_back({std::max<time_us>(x.entry.sort_time(), 1), x.id});
          self->active_[x.id] = x.entry.active();
        }
      self->index_goes_on_ = found.more;
      self->go_on();
    });
  }

  void read_index() {
    auto& tenant = request_.from->tenant;
    auto label = asked_.tags.empty() ? type_label(tenant, asked_.type)
                                     : tag_label(tenant, asked_.tags.front());
    std::vector<query> queries(shard_count);
    for (uint8_t shard = 0; auto& x : queries)
      x = {keys::active_rooms({shard++}, label, after_.active, after_.id), rows_per_shard()};
    read(std::move(queries), &room_query::take_entries);
  }

  /// The order is complete only up to the last entry of each shard that has more.
  void take_entries(const rows& found) {
    activity_place complete{0};
    for (auto& of_shard : found.results) {
      for (auto& row : of_shard)
        candidates_.push_back(
          {keys::time_of_active_room(row.key.bytes()), keys::conversation_at_end(row.key.bytes())});
      if (of_shard.size() == rows_per_shard())
        complete = std::min(complete, candidates_.back());
    }
    std::erase_if(candidates_, [&complete](auto& x) { return complete < x; });
    std::sort(candidates_.begin(), candidates_.end());
    index_goes_on_ = complete.active != 0;
  }

  void read_rooms() {
    std::vector<query> queries(
      std::min(candidates_.size(), std::max(most_, limits::queried_rooms)));
    for (auto next = candidates_.begin(); auto& x : queries)
      x = query::of_row(keys::conversation((next++)->id));
    read(std::move(queries), &room_query::take_rooms);
  }

  void take_rooms(const rows& found) {
    for (auto one = found.results.begin(); one != found.results.end() && !is_full(); ++one) {
      after_ = candidates_.front();
      candidates_.pop_front();
      auto room = one->empty() ? std::nullopt
                               : record::decode<record::conversation>(one->front().value.bytes());
      if (!room || room->kind == wire::conversation_kind::direct
          || room->tenant != request_.from->tenant || room->dissolved || !has_tags(room->tags)
          || (!asked_.type.empty() && room->type != asked_.type))
        continue;
      auto& kept = rooms_.emplace_back(*std::move(room));
      auto& shown = page_.rooms.emplace_back(room_of(after_.id, kept, true));
      shown.data = kept.data;
      shown.sort_time = after_.active;
      shown.active = asked_.name.empty() ? kept.active : active_[after_.id];
      bytes_ += kept.data.size() + kept.title.size();
    }
  }

  void answer() {
    auto next = index_goes_on_ || !candidates_.empty() ? wide_cursor{after_}.bytes() : "";
    page_.next = next;
    io_.answer_from_memory(request_, std::move(page_));
  }

  inbox_state& state_;
  inbox_io& io_;
  list_store& store_;
  waiting_request request_;
  const wire::query_rooms& asked_;
  size_t most_;
  activity_place after_; ///< The last room that was looked at.
  bool index_goes_on_ = true;
  unsigned reads_ = 0;
  std::deque<activity_place> candidates_;
  std::map<conversation_id, time_us> active_; ///< Of the candidates from a list.
  std::deque<record::conversation> rooms_;    ///< The page points into them.
  wire::active_rooms page_;
  size_t bytes_ = 0;
};

} // namespace

void query_rooms(inbox_state& state, inbox_io& io, list_store& store, const waiting_request& x) {
  std::make_shared<room_query>(state, io, store, x)->go_on();
}

} // namespace parley::core
