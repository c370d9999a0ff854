#include "actors/core/inbox/queries/wide_probes.hpp"

#include "actors/core/timeline/term_rows.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/requests.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <span>

namespace parley::core {

namespace {

/// Finds the conversations that may have a hit. It makes the same number of queries for each.
class probe {
public:
  probe(const wire::client_body& asked, user_id user) : asked_(asked), user_(user) {
    auto search = std::get_if<wire::search_all>(&asked);
    if (search == nullptr)
      return;
    search_query words{search->text, search->prefix};
    auto longest =
      std::ranges::max_element(words.terms(), {}, [](auto& x) { return x.plain.size(); });
    if (longest != words.terms().end())
      for (auto form : {&longest->plain, &longest->accented})
        if (!form->empty())
          terms_.push_back(number_of_term(*form));
  }

  bool has_terms() const noexcept {
    return !terms_.empty();
  }

  /// A probe with terms needs the conversation's row.
  void add_queries(conversation_id id, std::span<const row> conversation,
                   std::vector<query>& out) const {
    if (wire::is_any<wire::list_scheduled>(asked_))
      out.push_back({keys::scheduled(id, user_), 1});
    else if (!wire::is_any<wire::search_all>(asked_))
      out.push_back({keys::followed(id, user_, UINT64_MAX), 1});
    else if (terms_.empty()) // The files of older messages have no rows.
      out.push_back(query::of_row(keys::conversation(id)));
    else
      add_term_lists(term_rows::lists(id, first_term_list(conversation)), out);
    for (auto term : terms_) {
      out.push_back({keys::postings(id, term, UINT64_MAX), 1});
      out.push_back({term_rows::bitmaps_upto(id, term, INT64_MAX), 1});
    }
  }

  bool may_have_hit(std::span<const std::vector<row>> results) const {
    auto has_rows = [](auto& x) { return !x.empty(); };
    if (terms_.empty())
      return has_rows(results[0]);
    auto has_term = [this](const row& list) {
      auto terms = term_rows::terms_in(list);
      return std::ranges::find_first_of(terms, terms_) != terms.end();
    };
    auto is_truncated =
      !results[1].empty() && (results[0].empty() || results[0].back().key != results[1][0].key);
    return is_truncated || std::ranges::any_of(results.subspan(2), has_rows)
           || std::ranges::any_of(results[0], has_term);
  }

private:
  /// The last row shows whether the byte limit has cut the others short.
  static void add_term_lists(const key_range& all, std::vector<query>& out) {
    out.push_back({.range = all, .max_bytes = limits::page_bytes / 4});
    out.push_back({.range = all, .last = true});
  }

  static seq_t first_term_list(std::span<const row> conversation) {
    for (auto& row : conversation)
      if (auto x = record::decode<record::conversation>(row.value.bytes()))
        return std::max<seq_t>(x->terms_from, 1);
    return 1;
  }

  wire::client_body asked_;
  user_id user_;
  std::vector<uint64_t> terms_;
};

/// The reads that are under way own it.
struct prober : std::enable_shared_from_this<prober> {
  prober(inbox_state& state, inbox_io& io, list_store& store, waiting_request x, wide_cursor from,
         absent_shards::mark began)
      : state(state), io(io), store(store), request(std::move(x)),
        what(request.what.body, state.id), cursor(std::move(from)), began(began) {
    // nop
  }

  bool is_paged() const {
    return !wire::is_any<wire::read_all>(request.what.body);
  }

  /// Returns false if the pass has begun with a shard that is absent now, or has no other.
  bool postpone_absent_shards() {
    auto absent = cursor.shards & state.list.absent.since(began);
    if (absent == 0)
      return true;
    cursor.shards &= ~absent;
    cursor.postponed |= absent;
    return is_paged() && cursor.begins_pass() && cursor.shards != 0;
  }

  void select() {
    if (!postpone_absent_shards())
      return io.refuse(request, ec::retry);
    select_rows(state, store, query_behind(state, *request.from, cursor.after),
                [self = shared_from_this()](auto& found) { self->read_rooms(found); });
  }

  void read_rooms(const list_selection& found) {
    end = found.more ? place_of(found.rows->back()) : activity_place{0};
    places.clear();
    std::vector<query> queries;
    for (auto& x : *found.rows)
      if (is_in(cursor.shards, x.id)) {
        places.push_back(place_of(x));
        queries.push_back(query::of_row(keys::conversation(x.id)));
      }
    if (places.empty()) {
      cursor.after = end;
      return answer();
    }
    if (!what.has_terms())
      return ask({0, ec::none, std::vector<std::vector<row>>(places.size())});
    io.load_partial(std::move(queries), false, // A stale row only widens the scan.
                    [self = shared_from_this()](const rows& rooms) { self->ask(rooms); });
  }

  void ask(const rows& rooms) {
    if (rooms.code != ec::none)
      return io.refuse(request, ec::retry);
    if (rooms.absent != 0)
      return select();
    std::vector<query> queries;
    for (size_t i = 0; i < places.size(); ++i)
      what.add_queries(places[i].id, rooms.results[i], queries);
    io.load_partial(std::move(queries), true,
                    [self = shared_from_this()](const rows& found) { self->take(found); });
  }

  void take(const rows& found) {
    if (found.code != ec::none)
      return io.refuse(request, ec::retry);
    if (found.absent != 0)
      return select();
    auto most = is_paged() ? limits::conversations_asked : SIZE_MAX;
    auto each = found.results.size() / places.size();
    size_t i = 0;
    for (; i < places.size() && cursor.open.size() < most; ++i)
      if (what.may_have_hit(std::span{found.results}.subspan(i * each, each)))
        cursor.open.push_back({places[i].id, 0});
    cursor.after = i < places.size() ? places[i - 1] : end;
    cursor.after.active != 0 && !is_paged() ? select() : answer();
  }

  void answer() const {
    io.answer_from_memory(request, wire::found_all{.next = cursor.bytes()});
  }

  inbox_state& state;
  inbox_io& io;
  list_store& store;
  waiting_request request;
  probe what;
  wide_cursor cursor;
  absent_shards::mark began;
  std::vector<activity_place> places;
  activity_place end; ///< Of the rows that were selected. Its time is 0 if none follow.
};

} // namespace

list_query query_behind(const inbox_state& state, const origin& who, const activity_place& after) {
  return {.tenant = state.listed_tenant(who),
          .after = list_position{after.id, after.active},
          .limit = limits::conversations_probed,
          .with_totals = false};
}

void probe_conversations(inbox_state& state, inbox_io& io, list_store& store,
                         const waiting_request& x, std::string_view page,
                         absent_shards::mark began) {
  auto run = std::make_shared<prober>(state, io, store, x, *wide_cursor::from(page), began);
  run->cursor.open.empty() ? run->select() : run->answer();
}

} // namespace parley::core
