#pragma once

#include "actors/messages.hpp"
#include "actors/observed.hpp"

#include <caf/io/typed_broker.hpp>
#include <caf/replies_to.hpp>
#include <caf/typed_actor.hpp>

// Every actor's contract on one page, leaves first. Actors include this file
// and never each other's headers; they reach each other through the directory
// (actors/directory.hpp).
//
// Nothing here is a request with a promise: answers come back as messages with
// a number or a token, in bursts.

namespace parley {

/// WRITER: whoever appends to the journal.
using writer_actor = caf::typed_actor<
  // Appends became durable, or were refused.
  caf::reacts_to<committed>>;

/// JOURNAL: the only writer of the store. Detached: a sync blocks nobody else.
/// In a cluster a shard's replica honours the same contract.
using journal_actor = caf::typed_actor<
  // Makes an effect durable together with whatever else has arrived; the
  // sender, a writer, gets `committed`.
  caf::reacts_to<append>,
  // Refuses a failed writer from now on; the sender gets `fenced`.
  caf::reacts_to<fence>,
  // Writes the batch that has come together (to itself).
  caf::reacts_to<caf::unit_t>,
  // The sender, an admin query, gets `outcome`.
  caf::reacts_to<command>>;

/// READER: whoever loads from history.
using reader_actor = caf::typed_actor<
  // What was asked for.
  caf::reacts_to<rows>>;

/// Whoever asks an admin query.
using asking_actor = caf::typed_actor<
  // The answer: an AdminReply.
  caf::reacts_to<frame>>;

/// ADMIN QUERY: asks everybody whom a question of an operator concerns, for who
/// got it.
using admin_query_actor = caf::typed_actor<
  // What was asked for: how shards, the store and the cluster are, who is at work, what
  // a room or an inbox said.
  caf::reacts_to<shard_report>, caf::reacts_to<store_report>, caf::reacts_to<cluster_report>,
  caf::reacts_to<actors_report>, caf::reacts_to<outcome>,
  // Rows for a list, whether replicas hold for a backup, and the answers of other nodes.
  caf::reacts_to<rows>, caf::reacts_to<hold_report>, caf::reacts_to<peer_message>,
  // Waited long enough, for answers or before it asks again (to itself).
  caf::reacts_to<overdue>>;

/// Whoever loads: history, or a shard's replica.
using loading_actor = caf::typed_actor<
  // Reads; the sender, a reader, gets `rows`.
  caf::reacts_to<load>>;

/// HISTORY: reads the store. Detached, a small pool of them.
using history_actor = loading_actor::extend<
  // The sender, an admin query, gets `store_report`.
  caf::reacts_to<ask_report>>;

/// HASHER: Argon2id. Detached, so that a login storm stalls no message.
using hasher_actor = caf::typed_actor<
  // Hashes or compares; the user's inbox gets `hashed`.
  caf::reacts_to<hash_job>>;

/// FILE REPLICATOR: the files of this node (core/files/file_replicator.hpp decides). Detached: a
/// slow disk stalls no message.
using file_replicator_actor = caf::typed_actor<
  // A piece comes or is wanted, or a file is to be on more disks; the session, or
  // the user's inbox, is told.
  caf::reacts_to<file_job>,
  // Its threads have ended a job at the bucket.
  caf::reacts_to<bucket_job>,
  // From file replicators of other nodes.
  caf::reacts_to<peer_message>,
  // Deletes a file that was erased; the purger gets `outcome`.
  caf::reacts_to<command>,
  // Looks after files (to itself).
  caf::reacts_to<tick>,
  // Checks the next part of a complete upload, or the next rows of files (to itself).
  caf::reacts_to<caf::unit_t>>;

/// ARCHIVER: makes backups of this node. Detached: it copies for minutes, or hours.
using archiver_actor = caf::typed_actor<
  // Makes one; how it goes stands on the board.
  caf::reacts_to<make_backup>,
  // Merges all sorted files, so that what was let go is gone from disk.
  caf::reacts_to<merge_files>,
  // Copies the next part (to itself).
  caf::reacts_to<tick>>;

/// PURGER: takes what was erased off the disk of this node. Detached: it rewrites the store.
using purger_actor = caf::typed_actor<
  // An admin query of this node or another wants a purge, and gets `outcome` when it is over.
  caf::reacts_to<peer_message>,
  // How far the leaders have applied their logs; what became of a file.
  caf::reacts_to<rows>, caf::reacts_to<outcome>,
  // An inbox needs a purge on all nodes; the AdminReply to that; time to ask again (to itself).
  caf::reacts_to<erasure_job>, caf::reacts_to<frame>, caf::reacts_to<overdue>,
  // Looks again (to itself).
  caf::reacts_to<tick>>;

/// DISPATCHER: brings events to webhooks (core/webhooks/dispatcher.hpp decides). Detached: it
/// writes JSON.
using dispatcher_actor = caf::typed_actor<
  // What waits, which shards this node leads, what operators want.
  caf::reacts_to<dispatcher_event>,
  // The events, and what receivers have answered.
  caf::reacts_to<rows>, caf::reacts_to<http_result>,
  // Something is due (to itself).
  caf::reacts_to<tick>>;

/// SCREENER: asks the before-send hook (core/webhooks/screening.hpp decides).
using screener_actor = caf::typed_actor<
  // Requests of sessions, for any shards; they go on with the verdict.
  caf::reacts_to<room_mails>, caf::reacts_to<inbox_mails>,
  // The people and the room of a question, and what the hook has answered.
  caf::reacts_to<rows>, caf::reacts_to<http_result>,
  // A question has had its time (to itself).
  caf::reacts_to<tick>>;

/// NOTIFIER: brings push notifications to their providers (core/push/notifier.hpp decides).
/// Detached: it signs and encrypts.
using notifier_actor = caf::typed_actor<
  // Sends them; the user's inbox gets one `push_result` for each.
  caf::reacts_to<push_jobs>,
  // Takes the answers that its HTTP client has collected.
  caf::reacts_to<caf::unit_t>,
  // Something is due (to itself).
  caf::reacts_to<tick>>;

/// ROOM: one conversation with activity (core/room/room.hpp decides).
using room_actor = caf::typed_actor<
  // What its shard forwards, counted.
  caf::reacts_to<room_event>, caf::reacts_to<committed>, caf::reacts_to<rows>,
  // Quits.
  caf::reacts_to<retire>>;

/// INBOX: one user with activity (core/inbox/inbox.hpp decides).
using inbox_actor = caf::typed_actor<
  // What its shard forwards, counted.
  caf::reacts_to<inbox_event>, caf::reacts_to<committed>, caf::reacts_to<rows>,
  // Quits.
  caf::reacts_to<retire>>;

/// KEEPER: the state of a shard or a tenant (core/keeper/keeper.hpp decides). Its mail is addressed
/// like that of a user.
using keeper_actor = inbox_actor;

/// OUTBOX RELAY: the outbox of one shard (core/shard/outbox_relay.hpp decides).
using relay_actor =
  caf::typed_actor<caf::reacts_to<relay_event>, caf::reacts_to<committed>, caf::reacts_to<rows>>;

/// EXCHANGE: the one actor of a node that other nodes see. What comes is a
/// burst of bytes (schema/peer.capnp); all else is between the two peers.
using exchange_actor = caf::typed_actor<
  // A PeerFrame.
  caf::reacts_to<std::string>>;

/// PEER: another node of the cluster (core/cluster/link.hpp decides).
using peer_actor = caf::typed_actor<
  // For it; lost while it cannot be reached.
  caf::reacts_to<node_mails>, caf::reacts_to<node_message>,
  // From it.
  caf::reacts_to<peer_frame>,
  // Of another link, which is relayed through it or to it.
  caf::reacts_to<relayed_frame>,
  // It was found.
  caf::reacts_to<exchange_actor>,
  // Why it does not listen: a PeerRefusal.
  caf::reacts_to<std::string>,
  // Sends what has come together (to itself).
  caf::reacts_to<caf::unit_t>,
  // A heartbeat's time passed.
  caf::reacts_to<tick>,
  // The sender, an admin query, gets `outcome`.
  caf::reacts_to<command>>;

/// CONNECTOR: finds another node. Detached, for that blocks.
using connector_actor = caf::typed_actor<
  // Tries until it succeeds; the peer gets the exchange.
  caf::reacts_to<peer_actor>,
  // It has moved there.
  caf::reacts_to<address>>;

/// FETCHER: loads what this node has not got, from nodes that have it.
using fetcher_actor = loading_actor::extend<
  // Parts of what was asked for: from history here, and from others.
  caf::reacts_to<rows>, caf::reacts_to<peer_message>,
  // Some time passed.
  caf::reacts_to<tick>>;

/// CONTROLLER: who is in the cluster (core/cluster/membership.hpp decides).
using controller_actor = caf::typed_actor<
  // Whether this node decides, and from the group in which it does.
  caf::reacts_to<leads>, caf::reacts_to<committed>, caf::reacts_to<rows>,
  // Maps, and what leaders say of themselves, from other nodes.
  caf::reacts_to<peer_message>,
  // From peers.
  caf::reacts_to<relinked>, caf::reacts_to<reachable>, caf::reacts_to<disk_seen>,
  // Changes the map, or shows it; the sender, an admin query, gets `cluster_report`.
  caf::reacts_to<ask_cluster>,
  // The question of a newcomer, which is the sender and gets the map.
  caf::reacts_to<peer_frame>,
  // This node is about to end.
  caf::reacts_to<drain>,
  // Some time passed.
  caf::reacts_to<tick>>;

/// REPLICA: a shard's Raft group on this node. Honours the journal's contract and
/// loads like history.
using replica_actor = journal_actor::extend<
  // Reads once this node is known to lead still; the sender gets `rows`.
  caf::reacts_to<load>,
  // Its own writes.
  caf::reacts_to<committed>,
  // From its like on other nodes, and whether they can be reached.
  caf::reacts_to<peer_message>, caf::reacts_to<reachable>,
  // Who shall be in the group, and who shall not lead it.
  caf::reacts_to<map_changed>, caf::reacts_to<drains>,
  // Holds for a backup, or goes on; the sender, an admin query, gets `hold_report`.
  caf::reacts_to<hold_order>,
  // Rows that another node asked for.
  caf::reacts_to<rows>,
  // A heartbeat's time passed.
  caf::reacts_to<tick>>;

/// SHARD: holds the only handles of its rooms, inboxes and outbox relay; wakes them
/// and lets them go. Sends mail on while another node leads.
using shard_actor = caf::typed_actor<
  // This node leads, another does, or nobody.
  caf::reacts_to<leads>,
  // The link to another node is new; mail of shards was lost.
  caf::reacts_to<relinked>, caf::reacts_to<reachable>, caf::reacts_to<unsure>,
  // Mail by id, forwarded in order; and such mail from another node.
  caf::reacts_to<room_mails>, caf::reacts_to<inbox_mails>, caf::reacts_to<relay_mail>,
  caf::reacts_to<arrived_mails>,
  // A room tells users of this shard; dropped for who is not online.
  caf::reacts_to<tell>,
  // Timers and passivation of rooms, inboxes and keepers.
  caf::reacts_to<wake_room>, caf::reacts_to<wake_inbox>, caf::reacts_to<room_done>,
  caf::reacts_to<inbox_done>, caf::reacts_to<wake_keeper>, caf::reacts_to<keeper_done>,
  caf::reacts_to<writer_failed>,
  // The journal has nothing any more from a writer that failed.
  caf::reacts_to<fenced>,
  // Heads that were asked for.
  caf::reacts_to<rows>,
  // The sender, an admin query, gets `shard_report`, `actors_report` or `outcome`.
  caf::reacts_to<ask_report>, caf::reacts_to<ask_actors>, caf::reacts_to<command>,
  // Something is due (to itself).
  caf::reacts_to<tick>>;

/// SESSION: one client connection. Runs in an I/O thread.
using session_actor = caf::io::connection_handler::extend<
  // Frames to write, a login, or the end.
  caf::reacts_to<parcel>,
  // Looks after silence and unanswered requests.
  caf::reacts_to<tick>,
  // Answers to requests were lost, and perhaps the inbox that knew it.
  caf::reacts_to<unsure>,
  // Says goodbye and closes.
  caf::reacts_to<drain>>;

/// OUTGOING ROUTER: the way from workers into an I/O thread; finds sessions by id
/// (actors/io/session_book.hpp), so that a burst for many crosses threads once.
using outgoing_router_actor = caf::typed_actor<
  // Hands what is in the outgoing queue to its sessions (actors/outgoing_queue.hpp).
  caf::reacts_to<caf::unit_t>,
  // Ticks the next share of the sessions (to itself).
  caf::reacts_to<tick>,
  // Tells every session.
  caf::reacts_to<unsure>,
  // The sender, an admin query, gets `actors_report`, or an `outcome` that says how a session is.
  caf::reacts_to<ask_actors>, caf::reacts_to<ask_session>,
  // Sends every session's client to another node.
  caf::reacts_to<drain>>;

/// LISTENER: one listening socket. Runs in an I/O thread, like the sessions of those
/// it accepts.
using listener_actor = caf::io::accept_handler::extend<
  // From itself: checks whether a takeover still holds clients back.
  caf::reacts_to<tick>,
  // Stops accepting.
  caf::reacts_to<drain>>;

/// ADMIN SESSION: one connection at the admin endpoint. Runs in the engine's own I/O
/// thread, where no clients are.
using admin_session_actor = caf::io::connection_handler::extend<
  // The answer to its question, from its admin query: an AdminReply.
  caf::reacts_to<frame>,
  // Waited long enough to refuse (to itself).
  caf::reacts_to<overdue>,
  // Looks after silence (to itself).
  caf::reacts_to<tick>>;

/// ADMIN LISTENER: the socket of the admin endpoint. Runs where its sessions do.
using admin_listener_actor = caf::io::accept_handler;

} // namespace parley

CAF_BEGIN_TYPE_ID_BLOCK(parley_actors, caf::id_block::parley::end)

CAF_ADD_TYPE_ID(parley_actors, (parley::exchange_actor))
CAF_ADD_TYPE_ID(parley_actors, (parley::peer_actor))
CAF_ADD_TYPE_ID(parley_actors, (parley::address))

CAF_END_TYPE_ID_BLOCK(parley_actors)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(parley::address)
