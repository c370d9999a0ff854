#include "actors/core/inbox/queries/wide_probes.hpp"

#include "actors/core/timeline/term_rows.hpp"
#include "schema/limits/additions.hpp"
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
      out.push_back({term_rows::lists(id, first_term_list(conversation))});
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
    return std::ranges::any_of(results.subspan(1), has_rows)
           || std::ranges::any_of(results[0], has_term);
  }

private:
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

wide_cursor cursor_of_probes(const probe& what, const std::vector<activity_place>& probed,
                             const rows& found, size_t most, bool more) {
  wide_cursor result;
  auto each = found.results.size() / probed.size();
  size_t i = 0;
  for (; i < probed.size() && result.open.size() < most; ++i)
    if (what.may_have_hit(std::span{found.results}.subspan(i * each, each)))
      result.open.push_back({probed[i].id, 0});
  result.after = more || i < probed.size() ? probed[i - 1] : activity_place{0};
  return result;
}

} // namespace

std::vector<activity_place> places_behind(const conversation_list& all,
                                          const activity_place& after) {
  std::vector<activity_place> result;
  for (auto& [id, x] : all)
    if (activity_place at{std::max<time_us>(x.active(), 1), id}; after < at)
      result.push_back(at);
  std::sort(result.begin(), result.end());
  return result;
}

void probe_conversations(inbox_state& state, inbox_io& io, const waiting_request& x,
                         std::string_view page) {
  auto answer = [&io, x](const wide_cursor& next) {
    io.answer_from_memory(x, wire::found_all{.next = next.bytes()});
  };
  auto cursor = *wide_cursor::from(page);
  if (!cursor.open.empty())
    return answer(cursor);
  auto places = places_behind(state.list, cursor.after);
  if (places.empty())
    return answer({{0}});
  auto is_paged = !wire::is_any<wire::read_all>(x.what.body);
  auto more = is_paged && places.size() > limits::conversations_probed;
  if (more)
    places.resize(limits::conversations_probed);
  probe what{x.what.body, state.id};
  auto take = [&io, x, what, answer, places, more, is_paged](const rows& found) {
    if (found.code != ec::none)
      return io.refuse(x, ec::retry);
    auto most = is_paged ? limits::conversations_asked : SIZE_MAX;
    answer(cursor_of_probes(what, places, found, most, more));
  };
  auto ask = [&io, x, what, places, take](const rows& conversations) {
    if (conversations.code != ec::none)
      return io.refuse(x, ec::retry);
    std::vector<query> queries;
    for (size_t i = 0; i < places.size(); ++i)
      what.add_queries(places[i].id, conversations.results[i], queries);
    io.load_elsewhere(std::move(queries), take, true);
  };
  if (!what.has_terms())
    return ask({0, ec::none, std::vector<std::vector<row>>(places.size())});
  std::vector<query> conversations;
  conversations.reserve(places.size());
  for (auto& at : places)
    conversations.push_back(query::of_row(keys::conversation(at.id)));
  io.load_elsewhere(std::move(conversations), ask); // A stale row only widens the scan.
}

} // namespace parley::core
