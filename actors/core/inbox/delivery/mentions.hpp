#pragma once

#include "actors/core/inbox/people/presence.hpp"

#include <algorithm>
#include <vector>

namespace parley::core {

/// How many of these rows are mentions by people who may mention the user.
inline uint32_t count_welcome(const std::vector<row>& mentions, const inbox_state& state,
                              presence& people) {
  return static_cast<uint32_t>(std::ranges::count_if(mentions, [&](const row& x) {
    auto mention = record::decode<record::mention>(x.value.bytes());
    return mention && (!mention->by || people.is_among(mention->by, state.privacy().mention));
  }));
}

} // namespace parley::core
