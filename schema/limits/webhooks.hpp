#pragma once

#include "schema/limits/requests.hpp"

#include <array>
#include <chrono>
#include <cstddef>

// The limits of webhooks and feeds.

namespace parley::limits {

using namespace std::chrono_literals;

/// The bytes of a secret that an operator chooses for a webhook, as Standard Webhooks has them.
inline constexpr size_t webhook_secret_bytes_min = 24;
inline constexpr size_t webhook_secret_bytes_max = 64;

/// Of a cluster; and of each, so that one fits admin_frame_bytes.
inline constexpr size_t webhooks = 16;
inline constexpr size_t webhook_url_bytes = 512;
inline constexpr size_t webhook_rooms = 64;
inline constexpr size_t webhook_users = 8;
inline constexpr size_t webhook_kinds = 8;
inline constexpr size_t webhook_patterns = 24;

/// One request: Express takes 100 KB unless it is told more. After a 413 the bytes are halved, down
/// to the least. Requests of `parleyctl webhook listen` come from all nodes in one frame.
inline constexpr size_t webhook_batch_events = 100;
inline constexpr size_t webhook_batch_bytes = 96 << 10;
inline constexpr size_t webhook_batch_bytes_least = 2 << 10;
inline constexpr size_t listener_batch_bytes = 32 << 10;

/// Events wait so long for others. One may just miss its turn, so none waits more than twice that.
inline constexpr auto webhook_gather = 50ms;

/// Requests to one receiver that are under way, from all nodes together.
inline constexpr size_t webhook_requests = 8;

/// A receiver has so long, and so much of its answer is read.
inline constexpr auto webhook_answer_within = 15s;
inline constexpr size_t webhook_answer_bytes = 64 << 10;

/// A receiver that refuses so many single events in a row is at fault itself: a wrong secret gets
/// the same status as a bad event.
inline constexpr size_t webhook_refusals = 10;

/// Pauses after failures, give or take a fifth; the last one repeats. `Retry-After` may ask for
/// more, but not for ever.
inline constexpr std::array<std::chrono::seconds, 4> webhook_pauses{1s, 5s, 30s, 60s};
inline constexpr auto webhook_retry_after_max = 1h;

/// Conversations and people whose events a node knows to wait for one webhook. The others are
/// found on the disk, a page at a time.
inline constexpr size_t webhook_sources = 1024;
inline constexpr size_t webhook_page_rows = 128;

/// Announcements of events in the dispatcher's mailbox. It finds those beyond on the disk.
inline constexpr size_t webhook_announcements = 16 * webhook_sources;

/// Of the dispatcher's threads. Beside one busy thread, Linux gives such a one 1.4% of a core.
inline constexpr int webhook_niceness = 19;

/// Rooms write how far webhooks came so much later: a new leader repeats that much.
inline constexpr auto webhook_place_written_after = 1s;

/// The dispatcher waits so long for a shard or a room, and rests after one has failed.
inline constexpr auto webhook_shard_within = 5s;
inline constexpr auto webhook_shard_rest = 1s;

/// A node looks so often whether the webhooks have changed.
inline constexpr auto webhooks_looked_at_every = 1s;

/// What waits on the disk is counted so often, and sooner while a webhook is behind. Counting takes
/// at most one part in so many of the time. What has waited that long is looked for again.
inline constexpr auto webhook_census_every = 10s;
inline constexpr auto webhook_census_soon = 2s;
inline constexpr int webhook_census_share = 20;
inline constexpr auto webhook_overlooked_after = 5s;

/// Events about people and dead letters are kept so long. Dead letters of one webhook in a shard,
/// and in one answer to an operator.
inline constexpr auto webhook_events_kept = 7 * 24h;
inline constexpr size_t dead_letters_kept = 1000;
inline constexpr size_t dead_letters_listed = 200;

/// After a new secret the old one signs too, while receivers are changed.
inline constexpr auto webhook_old_secret_for = 24h;

/// The webhook of `parleyctl webhook listen` ends so long after the last question.
inline constexpr auto listener_gone_after = 10s;

/// An address that was checked is used so long, unless it fails; an idle thread for requests ends
/// after the second time, and its connections with it.
inline constexpr auto webhook_address_for = 10s;
inline constexpr auto webhook_thread_idle = 60s;

/// The before-send hook has so long, unless it is set; a sender feels every part of it.
inline constexpr auto before_send_within = 1000ms;
inline constexpr auto before_send_within_max = 5000ms;

/// Questions that are under way from a node, and that wait of one user; who has more is told to
/// come again after the pause.
inline constexpr size_t before_send_questions = 64;
inline constexpr size_t before_send_waiting = 16;
inline constexpr auto before_send_pause = 50ms;

/// A question that the node has not sent after this time gets `retry`. That is longer than the
/// hook's longest timeout, and both together are shorter than a session waits for an answer.
inline constexpr auto before_send_queued_for = 8s;

/// All that waits with the questions of one user: the credit of four connections.
inline constexpr size_t before_send_line_requests = 4 * credit_sends;
inline constexpr size_t before_send_line_bytes = 4 * credit_bytes;

/// Of the words with which the hook refuses.
inline constexpr size_t refusal_bytes = 256;

/// For so long a worker of a feed has a batch: by default, at least and at most.
inline constexpr auto feed_lease = 60s;
inline constexpr auto feed_lease_min = 5s;
inline constexpr auto feed_lease_max = 600s;

/// Leases of one feed on a node. Each keeps a room awake.
inline constexpr size_t feed_leases = 1024;

/// Workers that wait for one feed on a node.
inline constexpr size_t feed_workers = 1024;

/// Batches of one pull, by default and at most, and the bytes after which it takes no further one.
inline constexpr size_t feed_batches = 8;
inline constexpr size_t feed_batches_max = 16;
inline constexpr size_t feed_pull_bytes = 256 << 10;

/// Cursors in one request over HTTP: all are on their way together, within credit_sends.
inline constexpr size_t feed_cursors = 32;

/// A dispatcher lets a pull wait so long. With its reads that stays below answer_within. Where
/// other nodes lead shards too, it is their turn soon.
inline constexpr auto feed_wait = 3s;
inline constexpr auto feed_wait_in_turn = 100ms;

/// A pull that has only found events which its filters drop goes on for so long after its wait.
inline constexpr auto feed_overtime = 1s;

/// A request over HTTP waits at most so long: proxies often give up after a minute.
inline constexpr auto feed_wait_max = 30s;

/// A feed that nobody has pulled for so long wakes no rooms to ask what waits.
inline constexpr auto feed_unused_after = 60s;

/// Times that a conversation may leave a webhook's filters while earlier events still wait. Each
/// takes 32 bytes of one row. Beyond that, the last time out goes on.
inline constexpr size_t webhook_gaps = 256;

} // namespace parley::limits
