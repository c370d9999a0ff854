#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of the disk.

namespace parley::limits {

using namespace std::chrono_literals;

/// A flush that has time to spare writes 125 MB/s. Shorter pauses than the second are left for
/// later.
inline constexpr auto flush_per_byte = 8ns;
inline constexpr auto flush_least_pause = 4ms;

/// A silence of the first length lies between two flushes. So much of such time is saved for
/// pauses: enough for the rows and for Raft's log.
inline constexpr auto flush_idle_after = 100ms;
inline constexpr auto flush_most_saved = 1s;

/// The size of one file of the store's log.
inline constexpr uint64_t log_segment_bytes = 8 << 20;

/// The number of the log's last record is noted in a file of its own so often. A disk that loses
/// later records goes unnoticed.
inline constexpr auto log_note_every = 1s;

/// Writes wait while so many full tails are not in RocksDB yet.
inline constexpr size_t full_tails = 2;

/// A tail waits while RocksDB has so many files that no compaction has merged, for reads look into
/// each of them.
inline constexpr uint64_t unmerged_files = 20;

/// A tail for which the disk had no room is tried again after this.
inline constexpr auto ingest_again_after = 1s;

/// Files that the store has open, of some 64 MiB each, and what the node keeps for all else but
/// clients: logs, its other ports, uploads, other nodes.
inline constexpr size_t store_files = 512;
inline constexpr size_t node_files = 256;

/// Below this much free space writes are refused with `storage_full`.
inline constexpr uint64_t disk_reserve_bytes = 256ull << 20;

/// Uploads stop earlier than messages, by this share of the disk and at most by so many bytes.
inline constexpr unsigned upload_headroom_percent = 10;
inline constexpr uint64_t upload_headroom_bytes = 8ull << 30;

/// And so many new files (inodes): more than flushes, merges and uploads make before the disk
/// is looked at again.
inline constexpr uint64_t disk_reserve_files = 1000;

/// Bytes a second that a backup copies, unless whoever makes it says otherwise: what a disk
/// gives beside its clients.
inline constexpr uint64_t backup_rate = 64ull << 20;

/// Times that a backup has its node fetch missing files before it fails. The first attempt may
/// miss a file whose row is still on its way from the log to the store.
inline constexpr unsigned backup_fetches = 3;

/// How often a backup looks whether such an attempt has ended.
inline constexpr auto backup_looks_every = 100ms;

/// A disk is very slow if a write took this long in each of so many seconds with writes. A sound
/// disk syncs in milliseconds, and a single stall is not worth moving all leaders.
inline constexpr auto slow_write = 500ms;
inline constexpr unsigned slow_seconds = 5;

/// A node leads nothing for so many seconds after its disk was very slow, and after an error.
inline constexpr unsigned unfit_seconds_after_slow = 30;
inline constexpr unsigned unfit_seconds_after_error = 600;

/// On a full disk, the store's files are rewritten to drop expired rows. The pause after that is
/// so many times as long as it took, and has a minimum.
inline constexpr unsigned shrink_pause_factor = 10;
inline constexpr auto shrink_pause_min = 2s;

} // namespace parley::limits
