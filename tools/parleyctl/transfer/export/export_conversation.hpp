#pragma once

#include "tools/parleyctl/transfer/export/export_messages.hpp"

#include <optional>
#include <string>
#include <vector>

namespace parley::ctl::transfer {

struct listed_conversation {
  conversation_id id;
  bool is_direct = false;
  std::vector<std::string> names; ///< As the export writes them: the room's, or two users'.
};

/// Lists the rooms and then the direct chats, each sorted by its names, so that another deployment
/// has the same order. Chats with a closed account are left out, and counted in `left_out`.
std::vector<listed_conversation>
list_conversations(session_pool& pool, const export_accounts& accounts, uint64_t& left_out);

/// All lines of a conversation, in their order.
struct exported_conversation {
  std::string head;
  exported_messages messages;
  std::string people; ///< Members and bans.
};

/// Returns nothing if the conversation was deleted meanwhile. Throws command_failed.
std::optional<exported_conversation> export_conversation(node_session& node,
                                                         const listed_conversation& x,
                                                         const export_accounts& accounts,
                                                         const std::filesystem::path& files);

} // namespace parley::ctl::transfer
