#include "actors/core/inbox/list/list_selection.hpp"

#include "actors/core/inbox/list/list_layout.hpp"
#include "schema/app_ids.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace parley::core {

namespace {

/// The reads that are under way own it.
class list_selector : public std::enable_shared_from_this<list_selector> {
public:
  list_selector(inbox_state& state, list_store& store, list_query what,
                std::function<void(const list_selection&)> then)
      : state_(state), store_(store), what_(std::move(what)), then_(std::move(then)),
        scope_(list_layout::scope_of(what_.tenant, what_.tags.empty() ? "" : what_.tags.front())),
        scans_all_(what_.with_totals && (what_.tags.size() > 1 || !what_.title.empty())),
        batch_(scans_all_ ? limits::conversations_at_once : what_.limit + 1) {
    if (!what_.title.empty())
      words_ = plain_words(what_.title);
    if (what_.after)
      after_ = rank_of(*what_.after);
    if (after_ && std::get<bool>(*after_) && !scans_all_)
      scanned_ = after_;
  }

  void begin() {
    result_.counted_at = state_.now.trusted();
    select_active();
    if (!state_.list.indexed)
      return finish();
    active_ = state_.list.ids();
    auto outdated = list_layout::totals_in({});
    for (auto& [id, x] : state_.list)
      if (auto rest = state_.indexed_rest(x.box); rest && std::ranges::count(rest->scopes, scope_))
        list_layout::add(outdated, *rest);
    store_.read({query::of_row(keys::list_totals(state_.id, scope_))},
                [self = shared_from_this(), outdated = std::move(outdated)](const rows& found) {
                  self->take_totals(list_layout::totals_in(found.results[0]), outdated);
                });
  }

private:
  /// Whether it is not pinned, and the end of its key in a view.
  using rank = std::tuple<bool, uint64_t, conversation_id>;

  rank rank_of(const list_position& x) const {
    return {!x.pinned || what_.order != list_order::pinned_first,
            what_.order == list_order::id ? 0 : list_layout::newest_first(x.active), x.id};
  }

  rank rank_of(conversation_id id, const list_entry& x) const {
    return rank_of({id, what_.by_sort_time ? x.sort_time() : x.active(), x.box.settings.pinned});
  }

  static rank rank_of_key(const row& x) {
    return {true, keys::number_of_list_entry(x.key.bytes()),
            keys::conversation_at_end(x.key.bytes())};
  }

  bool accepts(uint8_t group) const {
    return (!what_.hidden || *what_.hidden == ((group & list_layout::hidden) != 0))
           && (!what_.unread || (group & list_layout::unread) != 0)
           && (!what_.current || (group & list_layout::left_room) == 0);
  }

  bool passes(const list_entry& x) const {
    auto has_tag = [&x](auto& tag) { return std::ranges::count(x.box.tags, tag) != 0; };
    return x.box.tenant == what_.tenant && accepts(list_layout::group_of(x))
           && std::ranges::all_of(what_.tags, has_tag)
           && (what_.title.empty() || (shows_title(x.box) && has_words(x.box.title)));
  }

  /// The title of a direct chat is the other user's name, and nobody sees a derived one.
  static bool shows_title(const record::mailbox& x) {
    return x.kind != wire::conversation_kind::direct || !is_derived_name(x.title);
  }

  /// A filter without a word, such as an emoji, must stand in the title as it is.
  bool has_words(std::string_view title) const {
    if (words_.empty())
      return title.find(what_.title) != std::string_view::npos;
    std::string plain;
    for (auto& word : plain_words(title))
      plain += word + " ";
    return std::ranges::all_of(
      words_, [&plain](auto& word) { return plain.find(word) != std::string::npos; });
  }

  void add_to_totals(const list_entry& x) {
    ++result_.total;
    (x.box.is_muted(result_.counted_at) ? result_.muted_unread : result_.unread) += x.unread();
    result_.mentions += x.unread() == 0 ? 0 : x.counted.mentions;
    result_.thread_mentions += x.thread_mentions;
  }

  void select_active() {
    std::vector<rank> found;
    for (auto& [id, x] : state_.list) {
      if (!passes(x))
        continue;
      add_to_totals(x);
      if (auto at = rank_of(id, x); after_ < at)
        found.push_back(at);
    }
    auto end = found.begin() + static_cast<ptrdiff_t>(std::min(found.size(), what_.limit + 1));
    std::nth_element(found.begin(), end, found.end());
    found.erase(end, found.end());
    result_.rows->reserve(found.size());
    for (auto& at : found) {
      auto id = std::get<conversation_id>(at);
      result_.rows->push_back({id, state_.list.at(id)});
    }
  }

  void take_totals(const record::list_totals& all, const record::list_totals& outdated) {
    for (uint8_t i = 0; i < list_layout::groups; ++i) {
      if (!accepts(i) || all.conversations[i] == outdated.conversations[i])
        continue;
      views_.push_back(list_layout::view_of(scope_, i, what_.order == list_order::id));
      if (what_.order != list_order::id && all.with_sort_time[i] != outdated.with_sort_time[i])
        views_.push_back(list_layout::split_view_of(scope_, i, what_.by_sort_time));
      if (scans_all_)
        continue;
      result_.total += all.conversations[i] - outdated.conversations[i];
      result_.unread += all.unread[i] - outdated.unread[i];
      result_.muted_unread += all.muted_unread[i] - outdated.muted_unread[i];
    }
    what_.limit == 0 ? finish() : read_views();
  }

  void read_views() {
    std::vector<query> queries;
    for (auto view : views_) {
      auto range = keys::list_view(state_.id, view, scanned_ ? std::get<uint64_t>(*scanned_) : 0);
      if (scanned_)
        range.from.id(std::get<conversation_id>(*scanned_)).byte(0);
      queries.push_back({range, batch_});
    }
    store_.read(std::move(queries),
                [self = shared_from_this()](const rows& found) { self->merge_views(found); });
  }

  void merge_views(const rows& found) {
    std::vector<row> entries;
    for (auto& view : found.results) {
      auto middle = entries.insert(entries.end(), view.begin(), view.end());
      std::ranges::inplace_merge(entries, middle, {}, rank_of_key);
    }
    auto is_last = entries.size() < batch_;
    if (!is_last) {
      entries.resize(batch_);
      scanned_ = rank_of_key(entries.back());
    }
    read_resting(state_, store_, std::move(entries), active_,
                 [self = shared_from_this(), is_last](std::vector<list_row> resting) {
                   self->take_resting(std::move(resting), is_last);
                 });
  }

  void take_resting(std::vector<list_row> found, bool is_last) {
    auto& selected = *result_.rows;
    selected.reserve(selected.size() + std::min(found.size(), what_.limit + 1));
    for (auto& x : found) {
      if (!passes(x.entry))
        continue;
      if (scans_all_)
        add_to_totals(x.entry);
      if (after_ < rank_of(x.id, x.entry) && resting_++ <= what_.limit)
        selected.push_back(std::move(x));
    }
    auto settled = std::ranges::count_if(
      selected, [this](const list_row& x) { return rank_of(x.id, x.entry) <= scanned_; });
    if (is_last || (!scans_all_ && static_cast<size_t>(settled) > what_.limit))
      return finish();
    batch_ = std::min(2 * batch_, limits::conversations_at_once);
    read_views();
  }

  /// Rows are large, so their ranks are sorted.
  void finish() {
    auto found = std::exchange(*result_.rows, {});
    std::vector<std::pair<rank, list_row*>> order;
    order.reserve(found.size());
    for (auto& x : found)
      order.emplace_back(rank_of(x.id, x.entry), &x);
    std::ranges::sort(order);
    result_.more = order.size() > what_.limit;
    order.resize(std::min(order.size(), what_.limit));
    result_.rows->reserve(order.size());
    for (auto& x : order)
      result_.rows->push_back(std::move(*x.second));
    then_(result_);
  }

  inbox_state& state_;
  list_store& store_;
  list_query what_;
  std::function<void(const list_selection&)> then_;
  uint64_t scope_;
  bool scans_all_;
  size_t batch_;
  size_t resting_ = 0; ///< Resting conversations that were found for the page.
  std::vector<std::string> words_;
  std::optional<rank> after_;
  std::optional<rank> scanned_; ///< The views were read up to here.
  std::vector<conversation_id> active_;
  std::vector<uint32_t> views_;
  list_selection result_;
};

} // namespace

void list_selection::follow(const wire::conversations_page& page) {
  for (size_t i = 0; i < page.conversations.size(); ++i) {
    auto& counted = (*rows)[i].entry;
    auto& shown = page.conversations[i];
    (counted.box.is_muted(counted_at) ? muted_unread : unread) -= counted.unread();
    (shown.muted_until > counted_at ? muted_unread : unread) += shown.unread;
    mentions -= counted.unread() == 0 ? 0 : counted.counted.mentions;
    mentions += shown.mentions;
    thread_mentions = thread_mentions - counted.thread_mentions + shown.thread_mentions;
  }
}

void select_rows(inbox_state& state, list_store& store, list_query what,
                 std::function<void(const list_selection&)> then) {
  std::make_shared<list_selector>(state, store, std::move(what), std::move(then))->begin();
}

void read_resting(const inbox_state& state, list_store& store, std::vector<row> entries,
                  const std::vector<conversation_id>& active,
                  std::function<void(std::vector<list_row>)> then) {
  std::erase_if(entries, [&active](const row& x) {
    return std::ranges::binary_search(active, keys::conversation_at_end(x.key.bytes()));
  });
  constexpr size_t scanned_for_one_read = 4;
  auto scans = !entries.empty() && state.places.total() <= scanned_for_one_read * entries.size();
  std::vector<query> queries;
  if (scans)
    queries.push_back({keys::mailboxes(state.id)});
  else
    for (auto id : conversations_in(entries))
      queries.push_back(query::of_row(keys::mailbox(state.id, id)));
  auto take = [user = state.id, scans, entries = std::move(entries),
               then = std::move(then)](const rows& found) {
    std::vector<list_row> result;
    result.reserve(entries.size());
    for (size_t i = 0; i < entries.size(); ++i) {
      auto at = entries[i].key.bytes();
      auto id = keys::conversation_at_end(at);
      auto& among = found.results[scans ? 0 : i];
      auto wanted = keys::mailbox(user, id);
      auto stored = std::ranges::lower_bound(among, wanted, {}, &row::key);
      if (stored == among.end() || stored->key != wanted)
        continue;
      if (auto box = record::decode<record::mailbox>(stored->value.bytes()))
        result.push_back(
          {id, list_layout::entry_of(*std::move(box)), true, keys::number_of_list_entry(at)});
    }
    then(std::move(result));
  };
  store.read(std::move(queries), std::move(take));
}

} // namespace parley::core
