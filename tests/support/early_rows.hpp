#pragma once

#include "schema/codec.hpp"
#include "schema/limits/messages.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect.hpp"
#include "schema/rows/message_row.hpp"

#include <string>

namespace parley::testing {

/// The same with one message, or one result of a send, in a row, as nodes of release 0.1.0 write
/// them while a node of their cluster has never come.
inline effect in_early_rows(effect what) {
  effect result;
  result.cleared = std::move(what.cleared);
  result.frees = what.frees;
  for (auto& x : what.rows) {
    auto kind = keys::group_of(x.key).value < shard_count ? x.key.bytes()[1] : '\0';
    if (kind == 't' && !x.value.empty()) {
      for (auto rest = x.value.bytes(); !rest.empty();) {
        frame one{first_message(rest)};
        rest.remove_prefix(one.size_bytes());
        auto stored = wire::decode_server(one);
        auto& message = std::get<wire::message>(stored->body);
        result.put(keys::message(message.conversation, message.seq), one);
      }
    } else if (kind == 'd' && !x.value.empty()) {
      for (auto& one : record::decode_client_ids(x.value.bytes())) {
        std::string at{x.key.bytes()};
        at.back() = static_cast<char>(one.index % limits::client_id_slots);
        result.put(key::from(at), record::encode(std::span{&one, 1}));
      }
    } else {
      result.rows.push_back(x);
      result.bytes += x.value.size_bytes();
    }
  }
  return result;
}

} // namespace parley::testing
