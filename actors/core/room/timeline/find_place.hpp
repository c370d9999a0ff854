#pragma once

#include "schema/ids.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/wire.hpp"

#include <functional>
#include <vector>

namespace parley::core {

/// Asks for rows; what is given follows when they come.
using row_reader = std::function<void(std::vector<query>, std::function<void(const rows&)>)>;

/// Finds the first message from `low` to `high` of which `reached` is true, or high + 1. All
/// behind it are so, too.
void find_place(const row_reader& read, conversation_id in, seq_t low, seq_t high,
                std::function<bool(const wire::message&)> reached, std::function<void(seq_t)> then);

/// The first that was written then or later: no message is from before the previous one.
void find_time(const row_reader& read, conversation_id in, seq_t low, seq_t high, time_us at,
               std::function<void(seq_t)> then);

} // namespace parley::core
