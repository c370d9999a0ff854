#pragma once

#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/find_place.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// Copies the records at `seqs` with their edits, and those before each, as `reporter` sees them.
/// If that is too much, the reported ones come first. Without `seqs`: the last records.
void gather_evidence(const room_state& room, const row_reader& read, user_id reporter,
                     const std::vector<seq_t>& seqs,
                     const std::function<void(record::evidence)>& then);

/// The record of the evidence at `seq`; its views point into `of`. Nothing if there is none, or a
/// tombstone.
std::optional<wire::message> record_at(const record::evidence& of, seq_t seq);

} // namespace parley::core
