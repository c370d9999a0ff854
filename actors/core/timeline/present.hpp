#pragma once

#include "actors/core/timeline/history_view.hpp"
#include "schema/codec.hpp"
#include "schema/record.hpp"

#include <optional>
#include <vector>

namespace parley::core {

/// The message in a row's bytes, if it is one that somebody wrote.
std::optional<wire::message> written(const frame& bytes);

/// Those of a row; of a damaged one, those before the damage.
std::vector<frame> messages_of(const frame& row);

/// Returns true if the record edits a message that lies outside the reader's view, or that
/// retention has deleted. The edit has the whole text, so the reader gets a tombstone in its place.
bool edits_unseen(const frame& bytes, const history_view& reader, seq_t first_kept);

/// Returns the record, or the tombstone for such an edit.
frame without_unseen_edit(const frame& bytes, const history_view& reader, seq_t first_kept);

/// A message as it is now: with the edit, in `last_edit`, that has what it says. `own` has the
/// reader's vote, and the reactions that are marked as the reader's.
frame present(const frame& bytes, const record::revised& now, const frame& last_edit,
              const record::reacted& own = {});

} // namespace parley::core
