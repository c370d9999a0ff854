#include "actors/core/inbox/queries/room_browser.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/policy/watchable.hpp"
#include "actors/core/timeline/directories.hpp"
#include "actors/core/timeline/shown_rows.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/watchers.hpp"
#include "schema/tenants.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <deque>

namespace parley::core {

namespace {

/// The reads that are under way own it. A position is the end of an entry's key, which is the same
/// in every shard: the hash of a word, and a room id.
class room_browser : public std::enable_shared_from_this<room_browser> {
public:
  room_browser(inbox_state& state, inbox_io& io, waiting_request x, std::string directory)
      : state_(state), io_(io), request_(std::move(x)), directory_(std::move(directory)),
        stored_as_(directory_in(request_.from->tenant, directory_)) {
    auto& asked = std::get<wire::browse_rooms>(request_.what.body);
    most_ = asked.limit == 0 ? limits::browsed_rooms : rows_of_page(asked.limit);
    after_ = asked.page;
  }

  void begin() {
    auto longest = position_of(
      keys::directory_entry(stored_as_, std::string(limits::title_bytes, 'x'), conversation_id{}));
    if (after_.size() > longest.size())
      return io_.refuse(request_, {ec::malformed, "'page' must be the 'next' of an answer"});
    go_on();
  }

private:
  void go_on() {
    if (page_.rooms.size() == most_
        || (candidates_.empty()
            && (!index_goes_on_ || reads_++ == limits::reads_per_filtered_page)))
      return count_members();
    candidates_.empty() ? read_index() : read_rooms();
  }

  key_range entries_of(shard_id shard) const {
    return keys::directory_entries<conversation_id>(shard, stored_as_, {});
  }

  std::string position_of(const key& entry) const {
    auto all = entries_of({0});
    return std::string{entry.bytes().substr(all.from.bytes().size())};
  }

  /// Ids spread evenly, and a title has a few words.
  size_t rows_per_shard() const noexcept {
    return most_ / 8 + 4;
  }

  void read(std::vector<query> queries, void (room_browser::*take)(const rows&)) {
    io_.load_elsewhere(std::move(queries), [self = shared_from_this(), take](const rows& found) {
      found.code == ec::none ? (*self.*take)(found) : self->io_.refuse(self->request_, ec::retry);
    });
  }

  void read_index() {
    std::vector<query> queries;
    for (uint8_t shard = 0; shard < shard_count; ++shard) {
      auto range = entries_of({shard});
      if (!after_.empty())
        range.from = key::from(std::string{range.from.bytes()} + after_).byte(0);
      queries.push_back({range, rows_per_shard()});
    }
    read(std::move(queries), &room_browser::take_entries);
  }

  /// The order is complete only up to the last entry of each shard that has more.
  void take_entries(const rows& found) {
    std::optional<std::string> complete;
    for (auto& of_shard : found.results) {
      for (auto& row : of_shard)
        candidates_.push_back(position_of(row.key));
      if (of_shard.size() == rows_per_shard() && (!complete || candidates_.back() < *complete))
        complete = candidates_.back();
    }
    std::erase_if(candidates_, [&complete](auto& x) { return complete && *complete < x; });
    std::ranges::sort(candidates_);
    index_goes_on_ = complete.has_value();
    go_on();
  }

  void read_rooms() {
    std::vector<query> queries(std::min(candidates_.size(), limits::page_rows));
    for (auto next = candidates_.begin(); auto& x : queries)
      x = query::of_row(keys::conversation(keys::conversation_at_end(*next++)));
    read(std::move(queries), &room_browser::take_rooms);
  }

  void take_rooms(const rows& found) {
    for (auto one = found.results.begin(); one != found.results.end() && page_.rooms.size() < most_;
         ++one) {
      after_ = std::move(candidates_.front());
      candidates_.pop_front();
      auto room = one->empty() ? std::nullopt
                               : record::decode<record::conversation>(one->front().value.bytes());
      if (auto id = keys::conversation_at_end(after_); room && is_listed_here(id, *room))
        add(id, rooms_.emplace_back(*std::move(room)));
    }
    go_on();
  }

  bool is_listed_here(conversation_id id, const record::conversation& x) const {
    auto words = plain_words(listed_text(x));
    return x.access == wire::room_access::open && x.directory == directory_
           && x.tenant == request_.from->tenant && !words.empty()
           && position_of(keys::directory_entry(stored_as_, words.front(), id)) == after_;
  }

  void add(conversation_id id, const record::conversation& x) {
    auto& shown = page_.rooms.emplace_back(room_of(id, x, request_.from->is_service()));
    auto type = state_.settings ? find_named(state_.settings->rights.room_types, x.type) : nullptr;
    shown.members = x.members;
    shown.watchable = watcher_role_of(x, type) != nullptr;
  }

  /// The row of a room that has not been active since the upgrade to format 14 has no count.
  void count_members() {
    std::vector<query> queries;
    for (auto& x : page_.rooms)
      if (x.members == 0)
        queries.push_back({keys::members(x.id), limits::members_counted_for_browsing});
    queries.empty() ? answer({}) : read(std::move(queries), &room_browser::answer);
  }

  void answer(const rows& members) {
    auto is_current = [](const row& x) {
      auto member = record::decode<record::member>(x.value.bytes());
      return member && member->left == 0;
    };
    for (auto next = members.results.begin(); auto& x : page_.rooms)
      if (x.members == 0)
        x.members = static_cast<uint32_t>(std::ranges::count_if(*next++, is_current));
    if (index_goes_on_ || !candidates_.empty())
      page_.next = after_;
    io_.answer(request_, std::move(page_));
  }

  inbox_state& state_;
  inbox_io& io_;
  waiting_request request_;
  std::string directory_;
  std::string stored_as_;
  size_t most_ = 0;
  std::string after_; ///< The position of the last entry that was looked at.
  bool index_goes_on_ = true;
  unsigned reads_ = 0;
  std::deque<std::string> candidates_;
  std::deque<record::conversation> rooms_; ///< The page points into them.
  wire::active_rooms page_;
};

} // namespace

void browse_rooms(inbox_state& state, inbox_io& io, const waiting_request& x,
                  std::string directory) {
  std::make_shared<room_browser>(state, io, x, std::move(directory))->begin();
}

} // namespace parley::core
