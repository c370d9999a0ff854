#pragma once

#include "actors/core/room/timeline/room_log.hpp"
#include "schema/file_ref.hpp"

#include <optional>
#include <vector>

namespace parley::core {

// Messages name files of their senders. The sender's inbox hears through the outbox which
// messages name a file, and so knows how long it is needed.

/// The file that a content names.
std::optional<file_ref> file_in(const wire::content& x);

/// What a stored message says, an edit included; null if it says nothing, or not any more.
const wire::content* content_of(const wire::message& x);

/// Adds the file of a message that will not name it any more.
void note_file(const wire::message& x, std::vector<record::named_file>& out);

/// The next message of `user` says this.
void put_naming(room_state& room, room_log& log, user_id user, const wire::content& x);

/// What became of files of `keeper`; `by` numbers the change (schema/keys.hpp, outbox).
void put_namings(room_state& room, room_log& log, user_id keeper, uint64_t by,
                 std::vector<record::named_file> files);

} // namespace parley::core
