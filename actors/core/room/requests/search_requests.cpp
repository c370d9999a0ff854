#include "actors/core/room/requests/search_requests.hpp"

#include "actors/core/room/timeline/search_index.hpp"
#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

namespace {

seq_t seq_of_posting(const row& x) {
  return ~keys::seq_at_end(x.key.bytes());
}

posting_list list_of(const std::vector<row>& found) {
  posting_list result;
  for (auto& row : found)
    result.seqs.push_back(seq_of_posting(row));
  if (found.size() == limits::postings_per_page)
    result.read_to = result.seqs.back();
  return result;
}

/// Calls `f` with each form of each term.
template <class F>
void for_each_form(const search_query& x, F f) {
  for (auto& term : x.terms())
    for (auto form : {&term.plain, &term.accented})
      if (!form->empty())
        f(term, number_of_term(*form));
}

} // namespace

search_requests::search_requests(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads), presenter_(room, reads) {
  // nop
}

void search_requests::decide(const waiting_request& x, const wire::search& body) {
  if (!room_.rules.search)
    return log_.refuse(x, ec::unsupported);
  if (body.prefix && !room_.rules.search_prefixes)
    return log_.refuse(x, ec::unsupported, "'prefix' needs --search-prefixes");
  search_query wanted{body.text, body.prefix};
  if (wanted.terms().empty()) {
    room_.out->count(ec::bad_text);
    return log_.answer(x, wire::make_error(ec::bad_text, "'text' has no word to search for"));
  }
  auto limit =
    body.limit == 0 ? limits::found_rows : std::min<size_t>(body.limit, limits::found_rows);
  auto before = std::min(body.before == 0 ? UINT64_MAX : body.before, room_.committed_head + 1);
  std::vector<query> lists;
  for_each_form(wanted, [&](auto&, uint64_t number) {
    lists.push_back({keys::postings(room_.id, number, before), limits::postings_per_page});
  });
  reads_.load_for(x, std::move(lists),
                  [this, x, wanted = std::move(wanted), limit](const rows& found) {
                    std::vector<posting_list> terms;
                    auto list = found.results.begin();
                    const search_term* last = nullptr;
                    for_each_form(wanted, [&](const search_term& term, uint64_t) {
                      if (std::exchange(last, &term) == &term)
                        terms.back().merge(list_of(*list++));
                      else
                        terms.push_back(list_of(*list++));
                    });
                    make_sure(x, wanted, in_all(terms), limit);
                  });
}

/// Looks up what the lists did not tell, as far as more is wanted.
void search_requests::make_sure(const waiting_request& x, const search_query& wanted,
                                common_postings what, size_t limit) {
  auto hidden = [this, &x](seq_t seq) { return !room_.sees(*x.from, seq); };
  std::erase_if(what.found, hidden);
  std::erase_if(what.likely, hidden);
  if (what.likely.empty() || what.found.size() >= limit) {
    auto next = what.likely.empty() ? what.read_to : what.found.back();
    return look_at(x, wanted, {std::move(what.found), next}, limit);
  }
  if (what.likely.size() > limits::postings_looked_up) {
    what.likely.resize(limits::postings_looked_up);
    what.read_to = what.likely.back();
  }
  std::vector<query> queries;
  for (auto seq : what.likely)
    for_each_form(wanted, [&](auto&, uint64_t number) {
      queries.push_back({keys::with_prefix(keys::posting(room_.id, number, seq))});
    });
  reads_.load_for(x, std::move(queries), [this, x, wanted, what, limit](const rows& found) {
    hits sure{what.found, what.read_to};
    auto row = found.results.begin();
    for (auto seq : what.likely) {
      std::set<const search_term*> there;
      for_each_form(wanted, [&](const search_term& term, uint64_t) {
        if (!(row++)->empty())
          there.insert(&term);
      });
      if (there.size() == wanted.terms().size())
        sure.seqs.push_back(seq);
    }
    look_at(x, wanted, std::move(sure), limit);
  });
}

void search_requests::look_at(const waiting_request& x, const search_query& wanted, hits what,
                              size_t limit) {
  if (what.seqs.size() > limit) {
    what.seqs.resize(limit);
    what.next = what.seqs.back();
  }
  presenter_.present_each(x, what.seqs, [this, x, wanted, what](const std::vector<row>& shown) {
    show_found(x, wanted, what, shown);
  });
}

void search_requests::show_found(const waiting_request& x, const search_query& wanted,
                                 const hits& what, const std::vector<row>& shown) {
  wire::found result{room_.id, {}, what.next};
  if (!shown.empty() && shown.size() < what.seqs.size())
    result.next = keys::seq_at_end(shown.back().key.bytes());
  for (auto& one : shown) {
    auto decoded = wire::decode_server(one.value);
    auto message = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
    if (message != nullptr && wanted.matches(searched_text(*message)))
      result.records.push_back(one.value.bytes());
  }
  room_.out->answer(x.from->session, x.what.number,
                    wire::encode_answer(x.what.number, std::move(result)));
}

} // namespace parley::core
