#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

// The limits of cluster backups and S3.

namespace parley::limits {

using namespace std::chrono_literals;

/// Bytes of a directory's name, or of s3://BUCKET/PREFIX.
inline constexpr size_t target_bytes = 512;

/// A leader that waits for the others to hold goes on after this, and the attempt fails.
inline constexpr auto backup_hold_for = 1s;

/// Attempts at one backup while leaders change, and the pause between two: some elections.
inline constexpr unsigned backup_attempts = 15;
inline constexpr auto backup_attempts_apart = 2s;

/// A node gives up its snapshot if the node that leads the backup has not asked for so long.
inline constexpr auto backup_share_for = 30s;

/// Shards that a node uploads at a time, for most of an upload's time is waiting.
inline constexpr size_t backup_threads = 4;

/// Bytes of rows in a piece, on average and at most. A changed row costs the upload of its piece.
inline constexpr uint64_t backup_piece_bytes = 1 << 20;
inline constexpr uint64_t backup_piece_bytes_max = 4 << 20;

/// Changed keys that a node tracks for each shard. With more, the next backup reads the shard.
inline constexpr size_t backup_tracked_keys = 16'384;

/// A piece is uploaded again once its changed rows have this share of its bytes.
inline constexpr uint64_t backup_piece_stale_percent = 25;

/// A backup reads all rows of a shard if none has done so for this long.
inline constexpr auto backup_reads_all_every = 168h;

/// Objects that pruning deletes in one batch, and the parallel requests that replace a batch in a
/// store without DeleteObjects.
inline constexpr size_t objects_removed_at_once = 1000;
inline constexpr size_t s3_parallel_removals = 16;

/// The objects of a backup that --keep has dropped stay for so long, so that a restore can end.
inline constexpr auto backup_dropped_for = 24h;

/// Backups that the cluster remembers for operators, and bytes of a failure's text.
inline constexpr size_t backups_noted = 32;
inline constexpr size_t backup_failure_bytes = 500;

/// The schedule's pause after any job, and after a backup that failed.
inline constexpr auto backup_jobs_apart = 2s;
inline constexpr auto backup_again_after = 5min;

/// The schedule verifies the newest backup this often, and sooner after a failure.
inline constexpr auto verify_every = 168h;
inline constexpr auto verify_again_after = 24h;

/// Bytes of rows, and of blocks, in the memory of the store into which a shard is verified.
inline constexpr size_t verify_memory_bytes = 16 << 20;

/// Bytes of a user's file in one object: a request that fails costs no more.
inline constexpr uint64_t file_part_bytes = 4 << 20;

/// Bytes of an object or a listing that are accepted; the index of a shard is the largest.
inline constexpr size_t object_bytes = 512 << 20;

/// A request to S3 fails if it cannot connect in time, or moves fewer bytes a second for so long.
inline constexpr auto s3_connects_within = 5s;
inline constexpr size_t s3_slowest_rate = 1024;
inline constexpr auto s3_slow_for = 10s;

/// A failed request is retried for so long: if a client or a periodic task waits for it, and in a
/// backup, a verification or a restore, which would lose hours of work.
inline constexpr auto s3_retry_budget = 2s;
inline constexpr auto s3_job_retry_budget = 5min;

/// Times that it is sent even if that takes longer, and the pauses, which double.
inline constexpr unsigned s3_tries = 3;
inline constexpr auto s3_first_pause = 200ms;
inline constexpr auto s3_longest_pause = 10s;

/// Requests in flight of one job, or to the bucket of --files, while S3 does not throttle. Further
/// ones check this often whether they may start.
inline constexpr size_t s3_requests = 32;
inline constexpr auto s3_limit_polled_every = 20ms;

/// A job that retries for longer than s3_retry_budget says so at most this often.
inline constexpr auto s3_delay_reported_every = 30s;

/// A node gives up a request to a directory after this, so that a hung mount has a reason before
/// `parleyctl status` warns of the lag.
inline constexpr auto directory_answers_within = 20s;

/// Bytes of a refusal by S3 or STS that an error quotes, so that the advice after it is not cut.
inline constexpr size_t s3_quoted_bytes = 240;

/// Temporary credentials are renewed so long before their end, for EC2 has new ones by then. Those
/// with less than twice as long are renewed at half of their time.
inline constexpr auto s3_renewed_before = 5min;

/// The pause after a renewal that failed, or that gave credentials which have ended already.
inline constexpr auto s3_renewals_apart = 10s;

/// The life of a token of EC2's metadata service, which serves only the next two requests.
inline constexpr auto s3_metadata_token_for = 60s;

/// With --files: jobs that clients wait for, and as many others; threads for each kind.
inline constexpr size_t bucket_jobs = 1024;
inline constexpr size_t bucket_threads = 8;
inline constexpr size_t bucket_background_threads = 2;

/// A client gets `retry` if its piece of a file has not come from the bucket after this.
inline constexpr auto bucket_piece_within = 10s;

/// A node looks this often whether it is fenced, and who owns its bucket. Each look costs up to
/// three requests, and four on the leader of shard 0.
inline constexpr auto fence_looked_for_every = 5s;

/// A starting node waits so long for its first look. Messages must not wait for a dead bucket.
inline constexpr auto first_fence_look_within = 3s;

/// A node that was down for longer may have missed a takeover, and takes no clients until it has
/// checked for its fence. A restart or a reboot takes less. It notes this often that it runs.
inline constexpr auto downtime_without_fence_check = 5min;
inline constexpr auto uptime_noted_every = 30s;

/// Meanwhile it asks this often whether another node of its cluster is ready.
inline constexpr auto ready_peers_asked_every = 1s;

/// A node notices a takeover that was ordered, or new settings, within this time.
inline constexpr auto takeover_noticed_within = 200ms;

/// Restored founders that wait for a majority write to the target and list it this often.
inline constexpr auto founders_meet_every = 1s;

/// Such a founder counts for the majority for so long after its last write.
inline constexpr auto founder_counts_for = 15s;

/// After its fence, a takeover waits so long for the last shipment of an original that has shipped
/// within `original_is_live_within`.
inline constexpr auto last_shipment_awaited_for = 4s;
inline constexpr auto original_is_live_within = 10s;

/// A takeover holds clients back for so long while it cannot record its timeline in the target.
inline constexpr auto takeover_waits_for_target = 30s;

/// Listeners check this often whether a takeover still holds clients back.
inline constexpr auto held_clients_checked_every = 20ms;

/// `parleyctl status` names the options that differ from a restored backup's for so long. A
/// difference may be intended, and no command dismisses the warning.
inline constexpr auto restored_options_compared_for = 168h;

/// Rounds in which the writers of a target must agree on a value before they give up.
inline constexpr unsigned agreement_rounds = 64;

/// Findings of an access review that the log and `backup list` show, and those that a warning
/// names.
inline constexpr size_t findings_listed = 10'000;
inline constexpr size_t findings_named = 8;

/// The files of a shard are compared with the bucket so soon after a download has missed one, and
/// this often while some are lost.
inline constexpr auto bucket_surveyed_within = 2s;
inline constexpr auto lost_files_surveyed_every = 60s;

/// Bytes of the bucket's files that stay on a node's disk, unless the operator says otherwise. A
/// file stays at least for so long after its last use.
inline constexpr uint64_t file_cache_bytes = 1ull << 30;
inline constexpr auto file_cached_for = 10s;

} // namespace parley::limits
