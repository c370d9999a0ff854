#pragma once

#include "actors/core/room/lookups.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// Shows stored messages as they are now for one reader: with their last edits, reactions and
/// replies, or as tombstones if the reader has hidden them.
class presenter {
public:
  /// Gets the first of the messages, as many as fit a page, in the order in which they were given.
  using continuation = std::function<void(const std::vector<row>&)>;

  /// The rows of some messages that the reader may see.
  struct stored_page {
    std::vector<row> messages;
    std::vector<row> revised;
    std::vector<row> hidden;
  };

  presenter(room_state& room, lookups& reads) : room_(room), reads_(reads) {
    // nop
  }

  void present_rows(const waiting_request& x, const stored_page& page, continuation then);

  /// Reads the rows first.
  void present_each(const waiting_request& x, const std::vector<seq_t>& seqs, continuation then);

private:
  /// A message, and the queries for what it still needs.
  struct item {
    row stored;
    record::revised now{};
    std::optional<size_t> last_edit{};
    std::optional<size_t> replies{};
    std::optional<size_t> own{};
    std::optional<size_t> target{}; ///< The changes of the message that this record edits.
    bool marks_own_reactions = false;
  };

  std::vector<row> finish(const origin& reader, const std::vector<item>& items,
                          const rows& found) const;

  room_state& room_;
  lookups& reads_;
};

} // namespace parley::core
