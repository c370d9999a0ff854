#include "actors/core/room/timeline/search_index.hpp"

#include "actors/core/timeline/term_rows.hpp"
#include "schema/client/content.hpp"
#include "schema/client/written_texts.hpp"
#include "schema/limits/messages.hpp"
#include "schema/words/search_terms.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

namespace {

std::string text_of(const wire::content& x) {
  if (!x.kind.empty())
    return {};
  std::string result;
  wire::for_each_text(x, [&result](wire::text_field field, std::string_view text) {
    if (field == wire::text_field::text)
      result.append(text);
    else if (field == wire::text_field::file_name || field == wire::text_field::poll_option)
      result.append("\n").append(text);
  });
  return result;
}

void put_file_terms(room_state& room, room_log& log, seq_t seq, const wire::content& x) {
  for (auto which : {wire::file_filter::pictures, wire::file_filter::others}) {
    if (!wire::has_files(x, which))
      continue;
    if (room.conversation->files_from == 0) {
      room.conversation->files_from = room.head + 1;
      log.put_conversation();
    }
    log.rows().put(keys::posting(room.id, file_terms(which).front(), seq),
                   record::encode(record::counter{1}));
  }
}

/// Includes prefixes, because --search-prefixes may have been on.
std::set<uint64_t> possible_terms(const std::vector<std::string>& texts) {
  std::set<uint64_t> result;
  for (auto& text : texts)
    for (auto term : numbers_of_terms(text, true))
      result.insert(term);
  return result;
}

/// Erasing from a block takes a read for each term, so blocks have no long or disappearing texts.
/// Retention would leave the bits of deleted messages.
bool takes_term_list(const room_state& room, seq_t seq, std::string_view text) {
  auto from = room.conversation->terms_from;
  return seq > room.head && text.size() <= limits::block_indexed_bytes
         && !room.conversation->is_disappearing()
         && stricter(room.conversation->keep, room.rules.keep) == wire::retention{}
         && (from == 0 || seq - from < limits::term_lists_per_conversation)
         && room.rules.format >= record::format_with_term_blocks;
}

} // namespace

/// DO NOT CHANGE: these terms are on disk. No word has their mark.
std::vector<uint64_t> file_terms(wire::file_filter which) {
  std::vector<uint64_t> result;
  if (which != wire::file_filter::others)
    result.push_back(number_of_term("#picture"));
  if (which != wire::file_filter::pictures)
    result.push_back(number_of_term("#file"));
  return result;
}

std::string searched_text(const wire::message& x) {
  auto content = wire::content_of(x);
  return content != nullptr ? text_of(*content) : std::string{};
}

std::vector<uint64_t> numbers_of_terms(std::string_view text, bool prefixes) {
  auto terms = terms_of(text, limits::terms_per_message, prefixes);
  std::vector<uint64_t> result(terms.size());
  std::ranges::transform(terms, result.begin(), number_of_term);
  return result;
}

void put_terms(room_state& room, room_log& log, seq_t seq, const wire::content& x) {
  if (x.extra && room.rules.format >= record::format_with_additions)
    put_file_terms(room, log, seq, x);
  if (room.conversation->indexed > room.rules.search_level()) {
    room.conversation->indexed = room.rules.search_level();
    log.put_conversation();
  }
  if (!room.rules.search)
    return;
  auto text = text_of(x);
  auto terms = numbers_of_terms(text, room.rules.search_prefixes);
  if (!terms.empty() && takes_term_list(room, seq, text)) {
    if (room.conversation->terms_from == 0) {
      room.conversation->terms_from = seq;
      log.put_conversation();
    }
    return log.rows().put(term_rows::list_key(room.id, seq),
                          record::encode(record::term_list{std::move(terms)}));
  }
  for (size_t count = 0; auto term : terms) {
    if (++count % limits::terms_per_append == 0)
      log.flush();
    log.rows().put(keys::posting(room.id, term, seq), record::encode(record::counter{1}));
  }
}

void add_bitmap_queries(const room_state& room, const wire::message& x, std::vector<query>& out) {
  auto text = searched_text(x);
  if (room.conversation->terms_from != 0 && text.size() <= limits::block_indexed_bytes)
    for (auto term : numbers_of_terms(text, true))
      out.push_back({term_rows::bitmap_with(room.id, term, x.seq), 1});
}

void erase_terms(const room_state& room, room_log& log, seq_t seq,
                 const std::vector<std::string>& texts, term_bitmaps& bitmaps) {
  if (auto from = room.conversation->terms_from; from != 0 && seq >= from)
    log.rows().erase(term_rows::list_key(room.id, seq));
  for (auto term : possible_terms(texts)) {
    log.rows().erase(keys::posting(room.id, term, seq));
    auto range = term_rows::bitmap_with(room.id, term, seq);
    if (auto at = bitmaps.lower_bound(range.from); at != bitmaps.end() && at->first < range.to) {
      auto rest = at->second & ~term_rows::bit_of(seq);
      log.rows().erase(at->first);
      bitmaps.erase(at);
      if (rest != 0) {
        auto moved = term_rows::bitmap_key(room.id, term, term_rows::newest_in(rest, seq));
        log.rows().put(moved, record::encode(record::counter{rest}));
        bitmaps[moved] = rest;
      }
    }
    log.flush_if_complete();
  }
}

void erase_edit_terms(const room_state& room, room_log& log, seq_t seq,
                      const std::vector<std::string>& dropped,
                      const std::vector<std::string>& kept) {
  auto needed = possible_terms(kept);
  for (auto term : possible_terms(dropped))
    if (!needed.contains(term)) {
      log.rows().erase(keys::posting(room.id, term, seq));
      log.flush_if_complete();
    }
}

} // namespace parley::core
