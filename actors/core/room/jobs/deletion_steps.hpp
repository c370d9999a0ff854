#pragma once

#include "actors/core/jobs/job.hpp"
#include "actors/core/room/moderation/case_book.hpp"
#include "actors/core/room/timeline/retention_line.hpp"

// The job that deletes a conversation (conversation_deletion.hpp):
//
//   members leave --> members forget it --> files are released --> messages --> other rows
//   --> its own row

namespace parley::core {

/// The conversation keeps its row, its cases, and one empty record that says how far its seqs went.
/// A room stays dissolved and has no members. A direct chat keeps its two users, what is between
/// them, and the results of their sends; both views wait for the next message.
job delete_by_itself(room_state& room, room_log& log, retention_line& kept);

/// Nothing is left, so that its id can be imported again.
job delete_with_tenant(room_state& room, room_log& log, case_book& cases);

} // namespace parley::core
