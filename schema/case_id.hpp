#pragma once

#include "schema/id_text.hpp"

#include <charconv>
#include <optional>
#include <string>
#include <string_view>

namespace parley {

/// Names a case: CONVERSATION-SEQ. Seq 0 is the case of a room or a user.
struct case_id {
  conversation_id conversation;
  seq_t seq = 0;
};

inline std::string to_text(const case_id& x) {
  return in_hex(x.conversation) + "-" + std::to_string(x.seq);
}

inline std::optional<case_id> parse_case(std::string_view text) {
  case_id result;
  auto dash = text.find('-');
  if (dash == std::string_view::npos || !from_hex(text.substr(0, dash), result.conversation))
    return std::nullopt;
  auto end = text.data() + text.size();
  auto [at, error] = std::from_chars(text.data() + dash + 1, end, result.seq);
  return at == end && error == std::errc{} ? std::optional{result} : std::nullopt;
}

} // namespace parley
