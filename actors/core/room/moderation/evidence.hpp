#pragma once

#include "actors/core/room/room_state.hpp"
#include "actors/core/room/timeline/find_place.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// Copies the messages at `seqs` and those before each, all with their edits, as `reporter` sees
/// them. If that is too much, the reported ones come first. Without `seqs` it takes the last ones.
void gather_evidence(const room_state& room, const row_reader& read, const origin& reporter,
                     const std::vector<seq_t>& seqs,
                     const std::function<void(record::evidence)>& then);

/// The record of the evidence at `seq`; its views point into `of`. Nothing if there is none, or a
/// tombstone.
std::optional<wire::message> record_at(const record::evidence& of, seq_t seq);

bool has_edits(const record::evidence& x);

/// Adds the edits in `later` of the messages that `to` has, the newest first while there is place.
/// Returns true if one of them is new.
bool add_edits(record::evidence& to, const record::evidence& later);

/// Returns the seq of a sealed record of the evidence that its secret does not open, or 0.
seq_t first_wrong_secret(const record::evidence& of, const std::vector<wire::message_secret>& xs);

/// Adds the secrets that open records of the evidence. Returns true if one of them is new.
bool add_secrets(record::report_case& to, const record::evidence& of,
                 const std::vector<wire::message_secret>& xs);

} // namespace parley::core
