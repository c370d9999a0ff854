#include "actors/core/room/moderation/recall_targets.hpp"

#include "schema/codec.hpp"

namespace parley::core {

std::vector<query> named_records(conversation_id in, const std::vector<seq_t>& seqs) {
  std::vector<query> result;
  result.reserve(seqs.size());
  for (auto seq : seqs)
    result.push_back({keys::messages(in, seq, seq)});
  return result;
}

recall_targets targets_of(const std::vector<seq_t>& seqs, const rows& found) {
  recall_targets result{seqs};
  for (size_t i = 0; i < seqs.size(); ++i)
    for (auto& row : found.results[i]) {
      auto stored = wire::decode_server(row.value);
      auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
      if (message == nullptr || message->seq != seqs[i])
        continue;
      auto change = std::get_if<wire::revision>(&message->body);
      if (change != nullptr && change->kind == wire::revision_kind::edit)
        result.seqs[i] = change->target;
      auto event = std::get_if<wire::event>(&message->body);
      if (event != nullptr && event->kind != wire::event_kind::announced)
        result.has_event = true;
    }
  return result;
}

} // namespace parley::core
