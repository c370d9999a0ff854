#pragma once

#include "actors/core/room/lookups.hpp"
#include "actors/core/room/timeline/room_log.hpp"
#include "actors/core/timeline/term_rows.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// Replaces the term lists of complete blocks with one bitmap per term (term_rows.hpp). It takes
/// turns with requests, so no recall can come between its read and its write.
class block_indexer {
public:
  block_indexer(room_state& room, room_log& log, lookups& reads)
      : room_(room), log_(log), reads_(reads) {
    // nop
  }

  static bool is_due(const room_state& room) noexcept {
    return room.rules.search && !room.rules.writes_fail && room.conversation
           && room.conversation->terms_from != 0
           && room.conversation->terms_from < term_rows::block_begin(room.committed_head + 1);
  }

  /// Returns false while it waits for the disk. No request may be decided until it returns true.
  bool step();

private:
  void put_bitmaps(const std::vector<row>& lists);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  seq_t end_ = 0; ///< The first seq of the incomplete block.
  std::optional<std::vector<row>> lists_;
};

} // namespace parley::core
