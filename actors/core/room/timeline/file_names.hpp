#pragma once

#include "actors/core/room/timeline/room_log.hpp"
#include "schema/client/content.hpp"
#include "schema/file_ref.hpp"

#include <vector>

// Messages name files of their senders. The sender's inbox hears through the outbox which
// messages name a file, and so knows how long it is needed. It has one row for each message, so
// all files of a message travel in one outbox row.

namespace parley::core {

/// Returns the files and thumbnails that a stored message or an edit names.
std::vector<file_ref> files_in(const wire::message& x);

/// Adds the files of a message that will not name them any more.
void note_files(const wire::message& x, std::vector<record::named_file>& out);

/// The next message of `user` says this.
void put_naming(room_state& room, room_log& log, user_id user, const wire::content& x);

/// What became of files of `keeper`; `by` numbers the change (schema/keys.hpp, outbox).
void put_namings(room_state& room, room_log& log, user_id keeper, uint64_t by,
                 std::vector<record::named_file> files);

} // namespace parley::core
