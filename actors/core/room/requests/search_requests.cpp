#include "actors/core/room/requests/search_requests.hpp"

#include "actors/core/room/timeline/search_index.hpp"
#include "actors/core/timeline/present.hpp"
#include "actors/core/timeline/term_rows.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/client/content.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

namespace {

posting_list list_of(const std::vector<row>& found) {
  posting_list result;
  for (auto& row : found)
    result.seqs.push_back(term_rows::seq_of(row));
  if (found.size() == limits::postings_per_page)
    result.read_to = result.seqs.back();
  return result;
}

posting_list list_of_bitmaps(const std::vector<row>& found, seq_t before) {
  posting_list result;
  for (auto& row : found) {
    for (auto bits = term_rows::bits_in(row); bits != 0;) {
      auto seq = term_rows::newest_in(bits, term_rows::seq_of(row));
      bits ^= term_rows::bit_of(seq);
      if (seq < before)
        result.seqs.push_back(seq);
    }
    if (result.seqs.size() >= limits::postings_per_page) {
      result.read_to = result.seqs.back();
      break;
    }
  }
  return result;
}

bool has_all(const search_query& wanted, const std::vector<uint64_t>& terms) {
  auto has = [&terms](const std::string& form) {
    return !form.empty() && std::ranges::count(terms, number_of_term(form)) != 0;
  };
  return std::ranges::all_of(wanted.terms(),
                             [&has](auto& x) { return has(x.plain) || has(x.accented); });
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
    return log_.refuse(x, ec::unsupported, search_is_off);
  if (body.prefix && !room_.rules.search_prefixes)
    return log_.refuse(x, ec::unsupported, prefixes_are_off);
  search_query wanted{body.text, body.prefix};
  if (wanted.terms().empty()) {
    room_.out->count(ec::bad_text, x.from->tenant, room_.now);
    return log_.answer(x, wire::make_error(ec::bad_text, "'text' has no word to search for"));
  }
  begin(x, body, std::move(wanted));
}

void search_requests::decide(const waiting_request& x, const wire::list_files& body) {
  auto files = std::max(body.files, wire::file_filter::any);
  begin(x, {room_.id, {}, body.before, body.limit, {}, false, body.sender, files},
        search_query{""});
}

void search_requests::begin(const waiting_request& x, const wire::search& body,
                            search_query words) {
  auto limit =
    body.limit == 0 ? limits::found_rows : std::min<size_t>(body.limit, limits::found_rows);
  auto sender = body.sender.empty() ? user_id{} : user_of(*normalize_name(body.sender));
  auto end = visible_end(room_.view_of(*x.from), room_.committed_head);
  find(std::make_shared<page>(page{x, std::move(words), sender, body.files, limit}),
       std::min(body.before == 0 ? UINT64_MAX : body.before, end + 1));
}

bool search_requests::page::passes_filters(const wire::message& x) const {
  auto content = wire::content_of(x);
  return content != nullptr && (!sender || x.sender == sender) && wire::has_files(*content, files);
}

void search_requests::find(const page_ptr& x, seq_t before) {
  if (!x->words.terms().empty())
    find_words(x, before);
  else if (auto indexed = room_.conversation->files_from; indexed != 0 && indexed < before)
    find_files(x, before);
  else
    scan(x, before);
}

/// The term lists are read first, so a message that moves into a block meanwhile is not missed.
void search_requests::find_words(const page_ptr& x, seq_t before) {
  auto from = room_.conversation->terms_from;
  auto recent_from = from == 0 ? before : std::min(from, before);
  std::vector<query> lists{{term_rows::lists(room_.id, recent_from, before)}};
  for_each_form(x->words, [&](auto&, uint64_t number) {
    lists.push_back({keys::postings(room_.id, number, before), limits::postings_per_page});
    lists.push_back( // The first bitmap may have only later messages.
      {term_rows::bitmaps_upto(room_.id, number, before - 1), limits::postings_per_page + 1});
  });
  reads_.load_for(x->asked, std::move(lists), [this, x, before](const rows& found) {
    auto list = found.results.begin();
    for (auto& row : *list++)
      if (has_all(x->words, term_rows::terms_in(row)))
        x->recent.insert(term_rows::seq_of(row));
    std::vector<posting_list> terms;
    const search_term* last = nullptr;
    for_each_form(x->words, [&](const search_term& term, uint64_t) {
      if (std::exchange(last, &term) != &term)
        terms.emplace_back();
      terms.back().merge(list_of(*list++));
      terms.back().merge(list_of_bitmaps(*list++, before));
    });
    make_sure(x, in_all(terms));
  });
}

void search_requests::find_files(const page_ptr& x, seq_t before) {
  constexpr auto most = limits::found_rows + 1;
  std::vector<query> lists;
  for (auto term : file_terms(x->files))
    lists.push_back({keys::postings(room_.id, term, before), most});
  reads_.load_for(x->asked, std::move(lists), [this, x](const rows& found) {
    hits result{{}, room_.conversation->files_from};
    std::set<seq_t, std::greater<>> all;
    for (auto& list : found.results) {
      std::ranges::transform(list, std::inserter(all, all.end()), term_rows::seq_of);
      if (list.size() == most)
        result.next = std::max(result.next, term_rows::seq_of(list.back()));
    }
    result.seqs.assign(all.begin(), all.upper_bound(result.next));
    look_at(x, std::move(result));
  });
}

/// Messages from before format 12 have no rows for their files.
void search_requests::scan(const page_ptr& x, seq_t before) {
  auto from = before - std::min(before - 1, limits::page_rows);
  reads_.load_for(x->asked, {{keys::messages(room_.id, from, before - 1)}},
                  [this, x, from](const rows& found) {
                    hits result{{}, from};
                    for (auto& row : found.results[0])
                      if (auto message = written(row.value); message && x->passes_filters(*message))
                        result.seqs.push_back(message->seq);
                    std::ranges::reverse(result.seqs);
                    look_at(x, std::move(result));
                  });
}

/// Looks up what the lists did not tell, as far as more is wanted.
void search_requests::make_sure(const page_ptr& x, common_postings what) {
  auto hidden = [this, &x](seq_t seq) { return !room_.sees(*x->asked.from, seq); };
  std::erase_if(what.found, hidden);
  std::erase_if(what.likely, hidden);
  if (what.likely.empty() || what.found.size() >= x->wanted) {
    auto next = what.likely.empty() ? what.read_to : what.found.back();
    return look_at(x, {std::move(what.found), next});
  }
  if (what.likely.size() > limits::postings_looked_up) {
    what.likely.resize(limits::postings_looked_up);
    what.read_to = what.likely.back();
  }
  std::vector<query> queries;
  for (auto seq : what.likely)
    for_each_form(x->words, [&](auto&, uint64_t number) {
      queries.push_back({keys::with_prefix(keys::posting(room_.id, number, seq))});
      queries.push_back({term_rows::bitmap_with(room_.id, number, seq), 1});
    });
  reads_.load_for(x->asked, std::move(queries), [this, x, what](const rows& found) {
    hits sure{what.found, what.read_to};
    auto row = found.results.begin();
    for (auto seq : what.likely) {
      std::set<const search_term*> there;
      for_each_form(x->words, [&](const search_term& term, uint64_t) {
        auto& posting = *row++;
        auto& bitmap = *row++;
        if (!posting.empty()
            || (!bitmap.empty() && (term_rows::bits_in(bitmap[0]) & term_rows::bit_of(seq)) != 0))
          there.insert(&term);
      });
      if (there.size() == x->words.terms().size())
        sure.seqs.push_back(seq);
    }
    look_at(x, std::move(sure));
  });
}

void search_requests::look_at(const page_ptr& x, hits what) {
  auto all = std::exchange(x->recent, {});
  all.insert(what.seqs.begin(), what.seqs.end());
  what.seqs.assign(all.begin(), all.upper_bound(what.next));
  auto& reader = *x->asked.from;
  std::erase_if(what.seqs, [&](seq_t seq) { return !room_.sees(reader, seq); });
  if (what.next <= std::max(room_.first(), visible_begin(room_.view_of(reader))))
    what.next = 0;
  if (auto most = x->rounds++ == 0 ? x->wanted : limits::found_rows; what.seqs.size() > most) {
    what.seqs.resize(most);
    what.next = what.seqs.back();
  }
  presenter_.present_each(x->asked, what.seqs, [this, x, what](const std::vector<row>& shown) {
    take_found(x, what, shown);
  });
}

void search_requests::take_found(const page_ptr& x, const hits& what,
                                 const std::vector<row>& shown) {
  auto next = !shown.empty() && shown.size() < what.seqs.size()
                ? keys::seq_at_end(shown.back().key.bytes())
                : what.next;
  for (auto& one : shown) {
    auto decoded = wire::decode_server(one.value);
    auto message = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
    if (message == nullptr || !x->passes_filters(*message)
        || !x->words.matches(searched_text(*message)))
      continue;
    x->bytes += one.value.size_bytes();
    if (x->wanted == 0 || (x->bytes > limits::page_bytes && !x->records.empty())) {
      x->wanted = 0;
      next = message->seq + 1;
      break;
    }
    --x->wanted;
    x->records.push_back(one.value);
  }
  if (next != 0 && x->wanted != 0 && x->has_filter() && x->rounds < limits::reads_per_filtered_page)
    return find(x, next);
  wire::found result{room_.id, {}, next};
  for (auto& record : x->records)
    result.records.push_back(record.bytes());
  auto number = x->asked.what.number;
  room_.out->answer(x->asked.from->session, number, wire::encode_answer(number, std::move(result)));
}

} // namespace parley::core
