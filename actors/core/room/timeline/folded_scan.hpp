#pragma once

#include "actors/core/room/timeline/find_place.hpp"
#include "actors/core/timeline/history_view.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// Finds the records of a page of folded history: the messages and events of the timeline.
struct folded_scan {
  conversation_id conversation;
  history_view view;
  seq_t from = 0; ///< The range that is left.
  seq_t to = 0;
  bool back = false;
  size_t limit = 0;
  wire::skipped_events skip = wire::skipped_events::none;
  std::vector<seq_t> found{}; ///< In the order of the scan.
  size_t scanned = 0;
};

/// Calls `then` with up to `limit` seqs, and with whether more follow. After
/// limits::records_scanned records, the page ends with the last of them, whatever its kind, so that
/// the next page can continue there.
void scan_folded(const row_reader& read, folded_scan x,
                 const std::function<void(const std::vector<seq_t>&, bool)>& then);

} // namespace parley::core
