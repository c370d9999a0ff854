#include "actors/core/writer/word_lists.hpp"

namespace parley::core {

void put_word_list(user_id owner, wire::word_action action, std::string_view lines,
                   uint64_t version, effect& change) {
  if (auto at = keys::words(owner, static_cast<uint8_t>(action)); lines.empty())
    change.erase(at);
  else
    change.put(at, record::encode(record::words{std::string{lines}}));
  change.put(keys::words_version(owner), record::encode(record::counter{version}));
}

void answer_word_list(writer_io& io, const waiting_request& x, user_id owner,
                      wire::word_action action) {
  io.load({query::of_row(keys::words(owner, static_cast<uint8_t>(action)))},
          [&io, x](const rows& found) {
            record::words list;
            for (auto& row : found.results[0])
              list = record::decode<record::words>(row.value.bytes()).value_or(list);
            io.answer_from_memory(x, wire::listed_words{list.lines});
          });
}

} // namespace parley::core
