#include "actors/core/timeline/present.hpp"

#include "actors/core/timeline/shown_rows.hpp"
#include "actors/core/timeline/tombstone.hpp"
#include "schema/client/content.hpp"
#include "schema/rows/message_row.hpp"

#include <algorithm>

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

bool edits_unseen(const frame& bytes, const history_view& reader, seq_t first_kept) {
  auto found =
    first_kept <= 1 && sees_all_from(reader, 1) ? std::nullopt : wire::decode_server(bytes);
  auto message = found ? std::get_if<wire::message>(&found->body) : nullptr;
  auto change = message != nullptr ? std::get_if<wire::revision>(&message->body) : nullptr;
  return change != nullptr && change->kind == wire::revision_kind::edit
         && (change->target < first_kept || !is_in_stay(reader, change->target));
}

frame without_unseen_edit(const frame& bytes, const history_view& reader, seq_t first_kept) {
  return edits_unseen(bytes, reader, first_kept)
           ? tombstone_of(bytes, {wire::tombstone_kind::hidden, 0})
           : bytes;
}

frame present(const frame& bytes, const record::revised& now, const frame& last_edit,
              const record::reacted& own) {
  auto found = now.empty() ? std::nullopt : wire::decode_server(bytes);
  auto message = found ? std::get_if<wire::message>(&found->body) : nullptr;
  if (message == nullptr)
    return bytes;
  auto first = std::get_if<wire::content>(&message->body);
  if (first != nullptr && now.recalled != 0)
    message->body = wire::tombstone{wire::tombstone_kind::recalled, now.recalled};
  if (auto gone = std::get_if<wire::tombstone>(&message->body)) {
    gone->replies = now.replies;
    gone->last_reply = now.last_reply;
    return wire::encode_answer(0, std::move(*message));
  }
  if (first == nullptr)
    return bytes;
  wire::revised shown{*first, 0, {}, now.replies, now.last_reply};
  auto edit = wire::decode_server(last_edit);
  if (edit)
    if (auto what = std::get_if<wire::revision>(&std::get<wire::message>(edit->body).body)) {
      shown.content = wire::after_edit(*first, what->content, what->keeps_file);
      shown.edited = now.edits.back();
    }
  for (auto& x : now.reactions)
    shown.reactions.push_back({x.what, x.count, x.records.empty() ? 0 : x.records.back(),
                               std::ranges::count(own.with, x.what) != 0});
  for (auto& x : now.annotations)
    shown.annotations.push_back({x.name, x.data, x.seq, x.picture});
  if (now.tally.seq != 0)
    shown.tally = std::make_shared<const wire::tally>(tally_of(now.tally, own.chosen));
  message->body = std::move(shown);
  return wire::encode_answer(0, std::move(*message));
}

} // namespace parley::core
