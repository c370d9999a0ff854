#include "actors/core/room/timeline/search_index.hpp"

#include "schema/client/content.hpp"
#include "schema/limits/messages.hpp"
#include "schema/words/search_terms.hpp"

#include "schema/client/written_texts.hpp"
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
    else if (field == wire::text_field::file_name)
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

void put_terms(room_state& room, room_log& log, seq_t seq, const wire::content& x) {
  if (x.extra && room.rules.format >= record::format_with_additions)
    put_file_terms(room, log, seq, x);
  if (!room.rules.search)
    return;
  for (size_t count = 0;
       auto& term : terms_of(text_of(x), limits::terms_per_message, room.rules.search_prefixes)) {
    if (++count % limits::terms_per_append == 0)
      log.flush();
    log.rows().put(keys::posting(room.id, number_of_term(term), seq),
                   record::encode(record::counter{1}));
  }
}

void erase_terms(const room_state& room, room_log& log, seq_t seq,
                 const std::vector<std::string>& texts) {
  std::set<uint64_t> numbers;
  for (auto& text : texts)
    for (auto& term :
         terms_of(text, limits::terms_per_message, true)) // The option may be off by now.
      numbers.insert(number_of_term(term));
  for (auto number : numbers) {
    log.rows().erase(keys::posting(room.id, number, seq));
    log.flush_if_complete();
  }
}

} // namespace parley::core
