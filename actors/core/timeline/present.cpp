#include "actors/core/timeline/present.hpp"

#include "actors/core/timeline/tombstone.hpp"
#include "schema/rows/message_row.hpp"

namespace parley::core {

std::optional<wire::message> written(const frame& bytes) {
  auto found = wire::decode_server(bytes);
  auto message = found ? std::get_if<wire::message>(&found->body) : nullptr;
  if (message == nullptr || !std::holds_alternative<wire::content>(message->body))
    return std::nullopt;
  return std::move(*message);
}

std::vector<frame> messages_of(const frame& row) {
  std::vector<frame> result;
  for (auto rest = row.bytes(); !rest.empty();) {
    frame bytes{first_message(rest)};
    if (!wire::decode_server(bytes))
      break;
    rest.remove_prefix(bytes.size_bytes());
    result.push_back(std::move(bytes));
  }
  return result;
}

frame present(const frame& bytes, const record::revised& now, const frame& last_edit) {
  auto message = written(bytes);
  if (!message)
    return bytes; // A tombstone already.
  if (now.recalled != 0)
    return tombstone_of(*message, {wire::tombstone_kind::recalled, now.recalled});
  wire::revised shown{std::get<wire::content>(message->body)};
  auto edit = wire::decode_server(last_edit);
  if (edit)
    if (auto what = std::get_if<wire::revision>(&std::get<wire::message>(edit->body).body)) {
      shown.content = what->content;
      shown.edited = now.edits.back();
    }
  for (auto& x : now.reactions)
    shown.reactions.push_back({x.what, x.count, x.records.empty() ? 0 : x.records.back()});
  message->body = std::move(shown);
  return wire::encode_answer(0, *std::move(message));
}

} // namespace parley::core
