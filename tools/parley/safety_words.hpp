#pragma once

#include "schema/wire.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Links and privacy as the console and scripts write them.

namespace parley::chat {

/// All that somebody needs to enter a room.
struct room_link {
  conversation_id room;
  std::string code;
};

/// "ROOM/CODE", both in hexadecimal digits.
std::string link_text(conversation_id room, std::string_view code);

/// Reads that, and "https://HOST/#enter/ROOM/CODE". The host is ignored.
std::optional<room_link> parse_link(std::string_view text);

/// "make [TIME [USES]]", "list" or nothing, "revoke ID". The request to make one points to `code`.
std::optional<wire::change_links> link_request(const std::vector<std::string>& words,
                                               conversation_id room, std::string_view code);

inline constexpr std::string_view privacy_usage =
  "privacy [write|add|mention everybody|contacts|nobody] or privacy receipts on|off";

/// Without words it only asks. Either way wire::privacy answers it.
std::optional<wire::client_body> privacy_request(const std::vector<std::string>& words);

} // namespace parley::chat
