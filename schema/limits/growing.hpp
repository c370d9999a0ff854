#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of growing messages and live rooms.

namespace parley::limits {

using namespace std::chrono_literals;

/// Messages that grow in one conversation at a time: more than people can follow. Each holds up
/// to `text_bytes` of memory.
inline constexpr size_t growing_per_room = 8;

/// The same for one connection, in all conversations: as many bytes as may wait for it.
inline constexpr size_t growing_per_connection = 256;

/// Pieces that come faster leave together. The eye takes this for a steady flow.
inline constexpr auto growing_pause = 50ms;

/// Without a piece for this long, readers get an empty one. So late at most does a new reader,
/// or one that lost a piece, notice what it lacks.
inline constexpr auto growing_beat = 1s;

/// A reader forgets a message of which nothing came for this long: longer than an election.
inline constexpr auto growing_forgotten_after = 10s;

/// A writer with nothing to add sends an empty piece this often. After an election it learns
/// so that it has to begin again, before readers forget the text.
inline constexpr auto growing_keepalive = 5s;

/// A growing message is interrupted when its writer is silent for so long, ...
inline constexpr auto growing_silence = 30s;

/// ... does not come back so soon after its connection ended, ...
inline constexpr auto growing_grace = 2s;

/// ... or has not ended it after so long: what people see is to be stored, and can be reported.
inline constexpr auto growing_for = 1h;

/// What is told of a live room in a second: messages times who is online. A node
/// tells some half a million; more is dropped, up to this long ahead.
inline constexpr uint64_t live_deliveries = 200'000;
inline constexpr auto live_ahead = 1s;

/// Bytes that a client has not read, beyond which what comes of live rooms is
/// dropped: some seconds of reading.
inline constexpr size_t live_queue_bytes = 256 << 10;

/// Who was not shown something of a live room is told so by then, even if nothing
/// more comes.
inline constexpr auto live_dropped_after = 1s;

} // namespace parley::limits
