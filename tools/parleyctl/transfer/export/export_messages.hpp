#pragma once

#include "tools/parleyctl/transfer/export/export_accounts.hpp"
#include "tools/parleyctl/transfer/export/spooled_text.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace parley::ctl::transfer {

/// The `message` lines of a conversation. They are numbered from 1 on.
struct exported_messages {
  struct edit {
    size_t number = 0; ///< The message's number.
    seq_t seq = 0;     ///< The seq of its last edit.
  };

  spooled_text lines;
  std::string scheduled;   ///< The `scheduled` lines, which stand last in a conversation.
  std::vector<seq_t> seqs; ///< On the node.
  std::vector<edit> edits;
  std::map<std::string, seq_t, std::less<>> last_written; ///< By name; also edits and reactions.
  time_us first_time = 0;
  uint64_t files = 0;
  uint64_t lost_files = 0;   ///< The node lacks them, so their messages are left out.
  uint64_t sealed = 0;       ///< Messages that are left out because no node can read them.
  uint64_t disappearing = 0; ///< Messages that are left out because they are not to last.

  /// How many stand before `seq`.
  size_t count_before(seq_t seq) const {
    return static_cast<size_t>(std::ranges::lower_bound(seqs, seq) - seqs.begin());
  }

  /// Returns 0 if no line is that of `seq`.
  size_t number_of(seq_t seq) const {
    return std::ranges::binary_search(seqs, seq) ? count_before(seq) + 1 : 0;
  }
};

/// Returns the sender of the first record that the conversation has kept, or an empty text.
std::string first_sender(node_session& node, conversation_id id);

/// Reads the history, and saves its files in the folder `files` unless that is empty.
exported_messages export_messages(node_session& node, conversation_id id,
                                  const export_accounts& accounts,
                                  const std::filesystem::path& files);

} // namespace parley::ctl::transfer
