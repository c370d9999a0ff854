#include "actors/core/room/timeline/search_index.hpp"

#include "actors/core/timeline/search_terms.hpp"

#include <set>

namespace parley::core {

namespace {

std::string text_of(const wire::content& x) {
  if (!x.kind.empty())
    return {};
  std::string result{x.body};
  auto file = x.extra ? std::get_if<wire::file>(&x.extra->thing) : nullptr;
  if (file != nullptr)
    result.append("\n").append(file->name);
  return result;
}

} // namespace

std::string searched_text(const wire::message& x) {
  if (auto content = std::get_if<wire::content>(&x.body))
    return text_of(*content);
  if (auto edit = std::get_if<wire::revision>(&x.body))
    return edit->kind == wire::revision_kind::edit ? text_of(edit->content) : std::string{};
  auto changed = std::get_if<wire::revised>(&x.body);
  return changed != nullptr ? text_of(changed->content) : std::string{};
}

void put_terms(const room_state& room, room_log& log, seq_t seq, const wire::content& x) {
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
