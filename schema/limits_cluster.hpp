#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// Limits of files in a cluster, of backups, of readiness and of the port for monitoring.

namespace parley::limits {

/// Bytes a second that a node fetches of files that it lacks: half of a gigabit link.
inline constexpr uint64_t file_mend_rate = 64 << 20;

/// Rows of files that are compared with the disk in one step. An upload waits behind a step.
inline constexpr size_t file_census_rows = 256;

/// Pause between two rounds over the files of a shard. It doubles up to the second value while
/// rounds leave files missing, because each round reads all rows of files in the shard.
inline constexpr auto file_census_pause = std::chrono::seconds{2};
inline constexpr auto file_census_pause_max = std::chrono::seconds{60};

/// Lost files of one shard that the log names after a round.
inline constexpr size_t lost_files_logged = 10;

/// A leaving node that is unreachable for this long, which is longer than a restart, no longer
/// counts as a possible source of files.
inline constexpr auto leaving_node_gone_after = std::chrono::seconds{60};

/// Times that a backup has its node fetch missing files before it fails. The first attempt may
/// miss a file whose row is still on its way from the log to the store.
inline constexpr unsigned backup_fetches = 3;

/// How often a backup looks whether such an attempt has ended.
inline constexpr auto backup_looks_every = std::chrono::milliseconds{100};

/// A node that has just started waits this long for all shards to have leaders. Then most will do.
inline constexpr auto ready_with_most_after = std::chrono::seconds{10};

/// While all limits::http_connections are taken and another one waits, a connection whose request
/// has not arrived within this time gives up its place: probes send theirs at once.
inline constexpr auto http_crowded_patience = std::chrono::seconds{1};

/// Bytes that may wait on one connection to a node that does not read, over all links that were
/// begun on it: one window that was given up, and the next.
inline constexpr size_t peer_unread_bytes = 64 << 20;

/// How long a starting node waits for its own host name to lead to its machine. Kubernetes' DNS
/// may give no address, or that of the pod before, for 30 s.
inline constexpr auto own_name_within = std::chrono::seconds{120};

} // namespace parley::limits
