#include "actors/core/timeline/wide_cursor.hpp"

#include "schema/keys.hpp"

namespace parley::core {

std::optional<wide_cursor> wide_cursor::from(std::string_view bytes) {
  constexpr size_t entry_bytes = sizeof(conversation_id) + sizeof(seq_t);
  if (bytes.size() % entry_bytes != 0)
    return std::nullopt;
  wide_cursor result;
  for (size_t at = 0; at < bytes.size(); at += entry_bytes) {
    auto id = keys::conversation_at_end(bytes.substr(at, sizeof(conversation_id)));
    auto number = keys::seq_at_end(bytes.substr(at, entry_bytes));
    if (at == 0)
      result.after = {static_cast<time_us>(number), id};
    else
      result.open.push_back({id, number});
  }
  return result;
}

std::string wide_cursor::bytes() const {
  std::string result{key{}.id(after.id).number(static_cast<uint64_t>(after.active)).bytes()};
  for (auto& x : open)
    result += key{}.id(x.conversation).number(x.seq).bytes();
  return result;
}

} // namespace parley::core
