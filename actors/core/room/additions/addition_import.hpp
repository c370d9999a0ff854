#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/room/timeline/subjects.hpp"

#include <span>

namespace parley::core {

/// Gives the imported message at `seq` its annotations, its picture, its poll and its reminder.
void import_additions(room_state& room, room_log& log, seq_t seq, const wire::imported_message& x,
                      subject& of);

complaint check_imported_scheduled(const room_state& room,
                                   std::span<const wire::imported_message> xs);

/// Stores all scheduled messages of one sender. Their ids follow from their places, so a repeat
/// writes the same rows.
/// `stored` has the rows that an earlier attempt has written for the sender.
void import_scheduled(room_state& room, room_log& log, const origin& from,
                      std::span<const wire::imported_message> xs, const std::vector<row>& stored);

} // namespace parley::core
