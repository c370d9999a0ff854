#pragma once

#include "actors/core/inbox/people/presence.hpp"

#include <algorithm>
#include <span>
#include <vector>

namespace parley::core {

/// Adds the queries for the mentions from `from` to `to`: those of the user, and those of all.
inline void add_mention_queries(conversation_id in, user_id user, seq_t from, seq_t to, size_t most,
                                std::vector<query>& out) {
  for (auto whom : {user, user_id{}})
    out.push_back({keys::mentions(in, whom, from, to), most});
}

/// Returns how many rows of these queries are mentions by people who may mention the user, up to
/// `most`.
inline uint32_t count_welcome(std::span<const std::vector<row>> mentions, size_t most,
                              const inbox_state& state, presence& people) {
  auto counts = [&](const row& x) {
    auto mention = record::decode<record::mention>(x.value.bytes());
    return mention && mention->by != state.id
           && (!mention->by || people.is_among(mention->by, state.privacy().mention));
  };
  size_t result = 0;
  for (auto& some : mentions)
    result += static_cast<size_t>(std::ranges::count_if(some, counts));
  return static_cast<uint32_t>(std::min(result, most));
}

} // namespace parley::core
