#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of files.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes of a file's name, and of its hash (SHA-256).
inline constexpr size_t file_name_bytes = 256;
inline constexpr size_t file_hash_bytes = 32;

/// Bytes of a file's media type. RFC 6838, 4.2 allows 127 on each side of the slash, and the types
/// of Office files have up to 73.
inline constexpr size_t file_type_bytes = 255;

/// Bytes of a file that travel together, and that share a checksum on disk: a page,
/// which a message does not wait long behind.
inline constexpr size_t file_piece_bytes = 64 << 10;

/// Bytes of one file, and of all files of a user, unless the operator says
/// otherwise: a film, and a shelf of them.
inline constexpr uint64_t file_bytes = 1ull << 30;
inline constexpr uint64_t user_file_bytes = 10ull << 30;

/// Files of one person, each a row. A service's files are limited only by their bytes.
inline constexpr uint64_t files_per_user = 100'000;

/// An HTTP upload of up to this size is read to its end although a quota is full, because the user
/// may have that file already.
inline constexpr uint64_t upload_hashed_over_quota_bytes = 16 << 20;

/// No option raises a file's size beyond this: its checksums are in memory while it is checked.
inline constexpr uint64_t file_bytes_max = 1ull << 36;

/// Uploads of one user that are not complete: one more takes the place of the one
/// that nothing came for longest. Their bytes count for nobody.
inline constexpr size_t uploads_per_user = 4;

/// Bytes of pieces that were asked for on this node and not answered: they cross
/// between nodes in the window of everything else and must never fill it.
inline constexpr size_t node_piece_bytes = 8 << 20;

/// A file that no message names is collected after this, unless the operator says
/// otherwise: long after whoever sent it has named it, or will not any more.
inline constexpr auto file_grace = std::chrono::hours{24};

/// Bytes of a complete upload that are hashed before the next piece of another one
/// is looked at, and after which what came of one goes to the disk.
inline constexpr size_t file_step_bytes = 1 << 20;

/// The sweep leaves a banned file for so long: a report's name for it may be in an outbox.
inline constexpr auto banned_file_grace = std::chrono::minutes{10};

/// How often a node looks after its files; whoever should have a copy is told
/// again, and a piece that another node was asked for is asked for again.
inline constexpr auto file_tick = 1s;
inline constexpr auto file_ask_again_after = 2s;

/// Files a second that the sweep compares with their rows. It goes faster only where that is needed
/// to see each file four times in a grace.
inline constexpr size_t files_swept_per_second = 8;

/// Uploads that a node has in memory; more are refused until some are forgotten.
inline constexpr size_t uploads_in_memory = 16'384;

/// An upload that nothing came for is forgotten after this; what came is on disk.
inline constexpr auto upload_idle = 60s;

/// Files that a node fetches at a time because it should have them and has not.
inline constexpr size_t files_mended = 4;

/// Bytes a second that a node fetches of files that it lacks: half of a gigabit link.
inline constexpr uint64_t file_mend_rate = 64 << 20;

/// Rows of files that are compared with the disk in one step. An upload waits behind a step.
inline constexpr size_t file_census_rows = 256;

/// Pause between two rounds over the files of a shard. It doubles up to the second value while
/// rounds leave files missing, because each round reads all rows of files in the shard.
inline constexpr auto file_census_pause = 2s;
inline constexpr auto file_census_pause_max = 60s;

/// Lost files of one shard that the log names after a round.
inline constexpr size_t lost_files_logged = 10;

/// A leaving node that is unreachable for this long, which is longer than a restart, no longer
/// counts as a possible source of files.
inline constexpr auto leaving_node_gone_after = 60s;

} // namespace parley::limits
