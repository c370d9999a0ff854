#include "actors/core/inbox/queries/wide_probes.hpp"

#include "schema/limits/additions.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <span>

namespace parley::core {

namespace {

/// Makes the same number of queries for each conversation. One of them finds a row if the
/// conversation may have a hit.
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

  void add_queries(conversation_id id, std::vector<query>& out) const {
    if (wire::is_any<wire::list_scheduled>(asked_))
      out.push_back({keys::scheduled(id, user_), 1});
    else if (!wire::is_any<wire::search_all>(asked_))
      out.push_back({keys::followed(id, user_, UINT64_MAX), 1});
    else if (terms_.empty()) // The files of older messages have no rows.
      out.push_back(query::of_row(keys::conversation(id)));
    for (auto term : terms_)
      out.push_back({keys::postings(id, term, UINT64_MAX), 1});
  }

private:
  const wire::client_body& asked_;
  user_id user_;
  std::vector<uint64_t> terms_;
};

wide_cursor cursor_of_probes(const std::vector<activity_place>& probed, const rows& found,
                             size_t most, bool more) {
  wide_cursor result;
  auto each = found.results.size() / probed.size();
  size_t i = 0;
  for (; i < probed.size() && result.open.size() < most; ++i)
    if (!std::ranges::all_of(std::span{found.results}.subspan(i * each, each),
                             [](auto& x) { return x.empty(); }))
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
  std::vector<query> queries;
  for (probe what{x.what.body, state.id}; auto& at : places)
    what.add_queries(at.id, queries);
  auto take = [&io, x, answer, places, more, is_paged](const rows& found) {
    if (found.code != ec::none)
      return io.refuse(x, ec::retry);
    answer(
      cursor_of_probes(places, found, is_paged ? limits::conversations_asked : SIZE_MAX, more));
  };
  io.load_elsewhere(std::move(queries), take, true);
}

} // namespace parley::core
