#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>

// Every number that bounds what clients, nodes and the engine may do, with unit and reason.
// What only one program or file cares for stands there.

namespace parley::limits {

using namespace std::chrono_literals;

// -- frames -------------------------------------------------------------------

/// Bytes of one frame, segment table included: bounds what a connection can
/// make us allocate, and leaves room for a text with every extra.
inline constexpr size_t frame_bytes = 1 << 20;

/// Before login nobody needs more than a name, a password and some cursors.
inline constexpr size_t anonymous_frame_bytes = 64 << 10;

/// Segments of one frame; well-behaved encoders use one or two.
inline constexpr size_t frame_segments = 64;

/// Depth of pointers in a frame; the schema needs six.
inline constexpr int frame_nesting = 16;

/// Bytes of a text or custom body: a long e-mail, not a file.
inline constexpr size_t text_bytes = 16 << 10;

/// Bytes of a user name, a room title, a custom kind, an agent string.
inline constexpr size_t name_bytes = 64;
inline constexpr size_t title_bytes = 256;
inline constexpr size_t kind_bytes = 64;
inline constexpr size_t agent_bytes = 128;

/// Bytes of the greeting of who would like to be a contact, and of a remark: some
/// sentences; each is kept with every such row of a user.
inline constexpr size_t greeting_bytes = 512;
inline constexpr size_t remark_bytes = 256;

/// Bytes of a room's announcement: some paragraphs; every page of members has it.
inline constexpr size_t announcement_bytes = 2048;

/// Bytes of a password: short ones are guessed, long ones cost us hashing.
inline constexpr size_t password_bytes_min = 8;
inline constexpr size_t password_bytes_max = 256;

/// Members that one message mentions; each costs a row.
inline constexpr size_t mentions_per_message = 32;

/// Mentions of one conversation that are counted; nobody tells more apart.
inline constexpr size_t mentions_counted = 1000;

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

/// Files of one user, each a row; and what no option can raise a file's size
/// beyond: its checksums are in memory while it is checked.
inline constexpr uint64_t files_per_user = 100'000;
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

/// Bytes of a reaction: an emoji of a family with skin tones has 41.
inline constexpr size_t reaction_bytes = 64;

/// Different reactions to one message, and of one member to it: what fits below it
/// on a screen.
inline constexpr size_t reactions_per_message = 32;
inline constexpr size_t reactions_per_member = 8;

/// Edits of one message: a recall rewrites them all in one append, and they may be
/// texts of full length.
inline constexpr size_t edits_per_message = 8;

/// Results of requests that have a name which a room keeps in memory; others are read again.
inline constexpr size_t named_results_in_memory = 4096;

/// Messages that somebody changes or changed which a room keeps in memory, and
/// members' reactions to them; others are read again.
inline constexpr size_t revised_in_memory = 256;

/// Rows that are read at a time to find where a page begins that ends somewhere: each
/// may be a text of full length.
inline constexpr size_t rows_back = 16;

/// Edited messages in one page: each is read for itself, and may be a text of full
/// length.
inline constexpr size_t edited_per_page = 16;

/// Messages that one request hides; each costs a row.
inline constexpr size_t hidden_per_request = 256;

/// Different words of a message that are indexed; each costs a row. A text of full length has
/// fewer, unless folding expands its letters. So many terms share one append.
inline constexpr size_t terms_per_message = 6000;
inline constexpr size_t terms_per_append = 512;

/// Of a search: bytes of its text, its terms, messages in an answer, and postings of a
/// term that one request looks at.
inline constexpr size_t search_bytes = 256;
inline constexpr size_t search_terms = 16;
inline constexpr size_t found_rows = 50;
inline constexpr size_t postings_per_page = 1024;

/// Messages with the rarest word of a question that are older than what was read of the others:
/// so many are looked up by one request, each once for every word.
inline constexpr size_t postings_looked_up = 256;

/// Names in one request; each costs a look-up in another shard.
inline constexpr size_t names_per_request = 256;

/// Rows in one page of conversations, members or history.
inline constexpr size_t page_rows = 256;

/// Bytes of records in one page. A request for a page takes this much credit, so
/// that a client that asks and does not read stays cheap.
inline constexpr size_t page_bytes = 64 << 10;

// -- credit and windows ---------------------------------------------------------

/// Unanswered requests of one session, in number and bytes. A client keeps at
/// most this many sends unanswered, so a retry is never older than
/// `client_id_window`.
inline constexpr size_t credit_sends = 64;
inline constexpr size_t credit_bytes = 256 << 10;

/// Bytes of unanswered requests of all sessions of a node together.
inline constexpr size_t node_credit_bytes = 256 << 20;

/// The ring on disk of a device's results: slots, and results in one of them.
/// DO NOT CHANGE.
inline constexpr size_t client_id_slots = 256;
inline constexpr size_t client_ids_per_row = 16;

/// Results of sends that a room remembers per device: what a lap of the ring
/// leaves whole.
inline constexpr size_t client_id_window = client_id_slots - client_ids_per_row;

/// Devices whose results a room keeps in memory; others are read again.
inline constexpr size_t client_id_devices = 512;

/// Messages and bytes that a device may leave unacknowledged.
inline constexpr size_t device_window = 256;
inline constexpr size_t device_window_bytes = 1 << 20;

/// Bytes read at once for a device that catches up.
inline constexpr size_t push_batch_bytes = 64 << 10;

/// Requests that wait in one room, inbox, or shard for a load to finish.
inline constexpr size_t backlog = 8192;

/// Bytes of messages that share a row, unless one alone has more: what is read
/// to show any one of them.
inline constexpr size_t message_row_bytes = 16 << 10;

/// Bytes of one append: what a Raft entry and a batch should stay under.
inline constexpr size_t append_bytes = 128 << 10;

/// Bytes that the journal puts into one batch; what is more waits for the next.
inline constexpr size_t journal_batch_bytes = 4 << 20;

/// A journal that has taken up nothing for so long hangs, and the node ends: a disk that is
/// only slow would have gone on. Long before that, the node says that it should get no clients.
inline constexpr auto journal_slow_after = 10s;
inline constexpr auto journal_hangs_after = 60s;

/// A writer whose append was refused is remembered for so long at least: what it has sent
/// since must not be written.
inline constexpr auto refused_writers_kept = 10min;

/// Appends a room may have uncommitted; then it lets its mailbox grow a batch.
inline constexpr size_t appends_in_flight = 8;

/// Bytes queued in a session for a client that does not read. A full device
/// window, a full page and the answers to full credit fit; beyond that the
/// client is gone.
inline constexpr size_t session_queue_bytes = 4 << 20;

/// Bytes that a client leaves unread beyond which its requests wait: more than what it is pushed
/// and what its credit lets it ask for; before its login, some answers.
inline constexpr size_t unread_bytes = session_queue_bytes / 2;
inline constexpr size_t anonymous_unread_bytes = 64 << 10;

/// Then it is looked at again after this, and later as often as all sessions are.
inline constexpr auto unread_looked_at_after = 100ms;

/// A connection that broke the protocol is heard for so long still: if it were closed with bytes
/// unread, the client would not be told why.
inline constexpr auto farewell_heard_for = 1s;

/// New connections that are heard, and connections that the other side has ended, ended here
/// too, by one I/O thread in so long: while others speak, and when nobody has for a while. So
/// a storm of logins leaves them most of the thread.
inline constexpr auto connections_change_every = 1ms;
inline constexpr size_t connections_changed_beside = 2;
inline constexpr size_t connections_changed = 16;
inline constexpr auto quiet_after = 100ms;

/// Connections whose bytes wait for the end of a round of the loop: few enough for
/// their buffers to be in a cache still when the kernel copies them, and to be the
/// next ones' memory.
inline constexpr size_t connections_flushed = 32;

/// A thread runs actors for so long before it wakes other threads and looks at its sockets.
inline constexpr auto scheduler_turn = 1ms;
/// So much of each turn belongs to the slow lane, if actors wait there.
inline constexpr auto slow_lane_share = 200us;
/// A room that tells so many members of one shard at once tells a crowd, and goes into the slow
/// lane with them. That is a room of about 250 members online.
inline constexpr size_t crowd_per_shard = 4;
/// A round of the loop writes to so many connections that have output of the slow lane. That
/// output waits at most so long for the rest of the lane.
inline constexpr size_t slow_writes = 32;
inline constexpr auto slow_output_waits = 200ms;
/// It waits up to so long while more requests come than the loop can read.
inline constexpr auto slow_output_waits_under_load = 1s;
/// A connection with so many bytes of such output is written to at once.
inline constexpr size_t slow_output_bytes = 32 << 10;

/// Messages that an actor handles before the next actor runs.
inline constexpr size_t scheduler_messages = 64;

/// Loaded into the cache before an actor runs: the parts of an inbox that a message needs.
inline constexpr size_t actor_prefetch_bytes = 3456;
/// Loaded before a session is handed a parcel: the size of its state.
inline constexpr size_t session_prefetch_bytes = 1088;

/// After a round that has read so many sockets, more are likely to wait. CAF takes 64 at once.
inline constexpr size_t busy_round_reads = 32;

/// A loop without a core for a worker takes up to so many turns before it reads again.
inline constexpr size_t turns_between_reads = 10;

/// Parcels for which the outgoing router's vector keeps memory from burst to burst.
inline constexpr size_t mailbag_kept = 4096;

/// Bytes that one read takes from a connection at most. There is room for one
/// read, not one for each connection.
inline constexpr size_t session_read_bytes = 64 << 10;

/// Bytes of one request at the admin endpoint: a key and some words.
inline constexpr size_t admin_frame_bytes = 4 << 10;

/// Connections at the admin endpoint: some people and their scripts. Whoever tries
/// keys tries this many a second.
inline constexpr size_t admin_connections = 32;

// -- raft ---------------------------------------------------------------------------

/// Bytes of one log entry: an append with room for its neighbours, and small
/// enough that heartbeats do not wait behind it.
inline constexpr size_t raft_entry_bytes = 256 << 10;

/// Bytes of appends that are put into one entry, with what a row costs besides
/// its value: key, pointers and padding. An append larger than that goes alone.
inline constexpr size_t raft_batch_bytes = 192 << 10;
/// Smaller entries are not packed: that would cost more than it saves.
inline constexpr size_t raft_packed_from = 4 << 10;
inline constexpr size_t raft_row_bytes = 80;

/// Bytes of entries, and entries, after which the next AppendEntries begins.
inline constexpr size_t raft_append_bytes = 256 << 10;
inline constexpr size_t raft_entries_per_message = 4096;

/// Bytes of entries that a follower may leave unacknowledged: 100 MB/s at 20 ms for a sync.
inline constexpr size_t raft_window_bytes = 2 << 20;

/// Entries that a leader has proposed and not seen committed. Later appends share an entry.
inline constexpr size_t raft_entries_in_flight = 16;

/// Servers of one group, spares included.
inline constexpr size_t raft_servers = 32;

/// A group never has fewer voters: three survive the loss of one.
inline constexpr size_t raft_voters_min = 3;

/// Entries applied after which the log is cut, and entries that stay so that
/// who is a little behind need not fetch a whole shard.
inline constexpr unsigned raft_snapshot_threshold = 1024;
inline constexpr unsigned raft_snapshot_trailing = 512;

/// Bytes of entries that a group keeps if no follower needs more. Beyond that
/// the older half goes, however few they are, as soon as their rows are flushed.
inline constexpr size_t raft_log_bytes = 4 << 20;

/// Bytes of the newest entries that stay in memory after they are written.
inline constexpr size_t raft_tail_bytes = 1 << 20;

/// A leader keeps the entries that a follower lacks until that has been silent for so long,
/// which covers a restart, or until the log is larger than the spare disk divided by the share.
inline constexpr auto raft_keep_log_for = 15s;
inline constexpr uint64_t raft_log_disk_share = 4;

/// Entries that one write drops. A long log goes in parts, so that other writes do not wait.
inline constexpr uint64_t raft_entries_per_cut = 8192;

/// A log that could be cut but for rows that are only in memory has them flushed
/// after this. Under load they are flushed sooner: see rocks_options.
inline constexpr auto raft_flush_after = 10s;

/// A follower that hears of no leader this long (to twice as long, at random)
/// calls an election: five heartbeats, so that one late is nothing. A group that
/// nobody uses costs little more than these. Clocks are looked at every tick: a
/// heartbeat is due a little before, so that each tick sends one.
inline constexpr auto raft_election = 500ms;
inline constexpr auto raft_heartbeat = 90ms;
inline constexpr auto raft_tick = 100ms;

/// Who loses the connection to the leader calls an election within this, at
/// random, so that not all call it together.
inline constexpr auto raft_hasty_election = 150ms;

/// Bytes that a node sends another without hearing that they arrived: CAF's
/// network layer would queue without end. What is more is lost like on a broken
/// link. Two full bursts of Raft and a crowd's worth of pushes fit.
inline constexpr size_t peer_window_bytes = 32 << 20;

/// Bytes that may wait on one connection to a node that does not read, over all links that were
/// begun on it: one window that was given up, and the next.
inline constexpr size_t peer_unread_bytes = 64 << 20;

/// Bytes of one frame between nodes beyond which the next one begins.
inline constexpr size_t peer_frame_bytes = 1 << 20;

/// A node that confirmed nothing for so long while something was on its way is
/// taken for gone; Raft would have elected others by then.
inline constexpr auto peer_silence = 2s;

/// Changes of the cluster map that wait for their turn. A newcomer repeats its request until it
/// sees the result.
inline constexpr size_t map_changes_waiting = 64;

/// Numbers that nodes take by themselves begin here, out of the way of those that people give.
inline constexpr uint64_t first_replacement = 1001;

/// A node that was removed is still talked to for so long, to hear of it.
inline constexpr auto farewell = 10s;

/// Rows that were asked of a node that does not lead their shard are asked for
/// again after this: about when an election may be over. What has not come
/// after the second time is given up.
inline constexpr auto fetch_again_after = 100ms;
inline constexpr auto fetch_within = 2s;

/// Clients that were refused at the handshake of TLS are logged at most this
/// often, with their number.
inline constexpr auto log_refused_every = 1s;

/// Nodes that were refused and are remembered, so that each is logged once and
/// no stranger fills the log with numbers.
inline constexpr size_t refused_remembered = 64;

/// A node that did not listen is spoken to again after this: it may have heard
/// meanwhile that this one is in the cluster.
inline constexpr auto refused_again_after = 500ms;

/// Pause between attempts to connect to another node.
inline constexpr auto peer_retry = 200ms;

/// How long an attempt waits for the other host, and then for the first words of its node: a
/// host that is back is found within 5 s, whatever the attempt before it met.
inline constexpr auto peer_connects_within = 1s;
inline constexpr auto peer_speaks_within = 3s;

/// The kernel asks the host of a quiet connection between nodes this often whether it is there,
/// and ends a connection after so long without an answer.
inline constexpr auto peer_asked_after = 1s;
inline constexpr auto peer_given_up_after = 4s;

/// How long a starting node waits for its own host name to lead to its machine. Kubernetes' DNS
/// may give no address, or that of the pod before, for 30 s.
inline constexpr auto own_name_within = 120s;

/// A node that has just started waits this long for all shards to have leaders. Then most will do.
inline constexpr auto ready_with_most_after = 10s;

/// Shards that a node copies at a time: one is read while the other one is written.
inline constexpr unsigned copies_at_once = 2;

/// Bytes of rows in one page of a shard that is copied, and pages that may wait for the disk
/// while the next one is fetched.
inline constexpr size_t copy_page_bytes = 128 << 10;
inline constexpr size_t copy_pages_unwritten = 4;

/// A page that did not come is asked for again after this, so many times; then another node is
/// asked for the whole. A copy that has begun waits for a connected node as long as copy_keep.
inline constexpr auto copy_again_after = 1s;
inline constexpr unsigned copy_tries = 3;

/// A moment of a shard that nobody asked for is let go after this: it keeps old
/// rows from being compacted.
inline constexpr auto copy_keep = 30s;

/// How often the leader of a group looks whether it has the right members, and
/// tells all nodes that it leads.
inline constexpr auto raft_steer_every = 500ms;
inline constexpr auto raft_announce_every = 1s;

/// What a leader said of itself, to a node without a replica, is forgotten
/// after this.
inline constexpr auto raft_forget_after = 3s;

/// A leader that shall not lead hands over after this, and up to the spread
/// later, at random, so that not all do at once.
inline constexpr auto raft_prefer_after = 5s;
inline constexpr auto raft_prefer_spread = 10s;

// -- sizes of things --------------------------------------------------------------

/// Devices with a token. They are all in one row.
inline constexpr size_t devices_per_user = 16;

/// After which a device that nobody used must give the password again, by default: a
/// summer's leave is shorter, and a lost device is not a key for ever.
inline constexpr int token_days = 90;

/// Of how a user calls a device.
inline constexpr size_t device_label_bytes = 64;

/// Of a JSON Web Token, and by how much the clock of who signed it may differ.
inline constexpr size_t jwt_bytes = 8 << 10;
inline constexpr size_t jwt_secret_bytes_min = 32; ///< RFC 7518, 3.2.
inline constexpr auto jwt_leeway = 60s;

/// The keys of an issuer, and the bytes of its key set. Providers publish two or three keys.
inline constexpr size_t jwt_keys = 32;
inline constexpr size_t jwks_bytes = 64 << 10;

/// Shorter RSA keys of a key set are left out (RFC 7518, 3.3).
inline constexpr int jwks_rsa_bits_min = 2048;

/// A key set is loaded this often, so a key that its issuer has withdrawn works no longer than
/// this.
inline constexpr auto jwks_every = 10min;

/// After a failure, or a load for an unknown key, the next such load waits this long. So strangers
/// cannot make a node flood its issuer.
inline constexpr auto jwks_pause = 30s;

/// One load of a key set may take this long.
inline constexpr auto jwks_within = 10s;

/// While the issuer cannot be reached, its last keys hold this long.
inline constexpr auto jwks_hold_for = 24h;

/// An app's id of a user, or its key of a room.
inline constexpr size_t app_id_bytes = 256;

/// The different ids and keys in one HTTP request.
inline constexpr size_t app_names_per_request = 300;

/// The app's JSON on a user, a room or a message, and on a membership: rooms hold all their members
/// in memory. A patch may be twice as long, for it also names what it removes.
inline constexpr size_t data_bytes = 2 << 10;
inline constexpr size_t member_data_bytes = 512;

/// Levels of such an object. With an answer around it, it stays within json_nesting.
inline constexpr size_t data_nesting = 8;

/// Members on a page that has their data, so that it stays near page_bytes.
inline constexpr size_t members_with_data = 100;

/// Each member's list has a copy of the tags of a room.
inline constexpr size_t tags_per_room = 8;
inline constexpr size_t tag_bytes = 32;

/// A short token holds so long by default, and at most.
inline constexpr auto short_token_for = 1h;
inline constexpr auto short_token_for_max = 24h;

/// Members of a room that is created unless one has blocked another: each is asked about all.
inline constexpr size_t unblocked_members = 8;

/// The name of a directory, and the words of a name or title that each cost a row in it.
inline constexpr size_t directory_bytes = 64;
inline constexpr size_t directory_words = 4;

/// A search in a directory reads all shards. It needs a word of so many characters, compares so
/// many hits with their rows, and answers with so many.
inline constexpr size_t directory_prefix_letters = 2;
inline constexpr size_t directory_candidates = 200;
inline constexpr size_t directory_found = 50;

/// A user may search five times a second, as one types.
inline constexpr auto directory_search_every = 200ms;
inline constexpr unsigned directory_searches = 5;

/// With --search-prefixes a word also stands under so many of its first letters.
inline constexpr size_t prefix_letters = 3;

/// Messages and reactions, or members and bans, in one batch of an import.
inline constexpr size_t import_records = 256;

/// The hidden messages of a member in an import or export: 32 KiB.
inline constexpr size_t hidden_per_member = 4096;

/// Members on a page of an export. Each costs a read.
inline constexpr size_t exported_members = 64;

/// An import ends by itself after so long without a batch, for orders to erase wait meanwhile.
inline constexpr auto import_given_up_after = 24h;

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

/// Of how a user wants to be called, and of where their picture is.
inline constexpr size_t display_name_bytes = 128;
inline constexpr size_t avatar_bytes = 512;

/// A file that is served as somebody's picture: every list of chats loads dozens of them.
inline constexpr size_t avatar_file_bytes = 256 << 10;

/// The preview of a picture, which is stored and pushed with its message: some 32 by 32 pixels.
inline constexpr size_t preview_bytes = 1 << 10;

/// Of these a user's last ones are kept, and shown in one answer of some 40 KB.
inline constexpr size_t online_sessions_kept = 1024;

/// Who comes back so soon was there all the time.
inline constexpr auto online_gap = 60s;

/// How long somebody who does nothing was online is written this often, so that it is
/// not lost with a node: a write for each connection.
inline constexpr auto online_noted_every = 30min;

/// A room that is awake has all of its members in memory.
inline constexpr size_t members_per_room = 100'000;
/// Members of a room that can be renamed: each has its title in their list, and one
/// outbox row names them all.
inline constexpr size_t renamed_members = 400;

/// Who may ask to be let into a room, or be banned from it, at a time; a room has
/// them all in memory.
inline constexpr size_t outsiders_per_room = 10'000;

/// Conversations of a user: direct chats, rooms, and those that were left, each counted apart,
/// so that no room keeps people from writing to each other.
inline constexpr size_t conversations_per_user = 10'000;

/// A conversation that was left is known for this long at least, however many there are: until
/// no copy of what let the user in can be on its way.
inline constexpr auto left_known_for = 1min;

/// Conversations outside a user's list that have the user's name; each is a row that erasing reads.
/// Beyond that only contacts and services can name the user in another one.
inline constexpr size_t unlisted_per_user = 50'000;

/// Users of whom a room remembers that they gave it a title before. Beyond that, erasing anybody
/// erases the earlier titles.
inline constexpr size_t earlier_titles = 256;

/// Conversations that a user pins: who has more on top finds none of them.
inline constexpr size_t pins_per_user = 100;

/// Conversations whose mentions are counted before others are served.
inline constexpr size_t mentions_counted_at_once = 256;

/// Contacts of a user, and others whom they block: more than anybody knows, and an
/// inbox has them all in memory.
inline constexpr size_t contacts_per_user = 5'000;

/// Open requests of a user to be a contact, and of others to them: nobody looks
/// through more, and whoever asks a crowd is one who annoys it.
inline constexpr size_t contact_requests = 256;

/// Versions of contacts that are none any more which an inbox keeps, so that late
/// mail changes nothing; each for `contact_forgotten_after`.
inline constexpr size_t contacts_remembered = 1024;

/// Others whom one connection watches: more than a screen shows.
inline constexpr size_t watched_per_device = 256;

/// Others who watch a user without being a contact; each costs a letter when the user
/// comes or goes. More are answered, but not told.
inline constexpr size_t watchers_per_user = 1024;

/// Watchers that a shard remembers for users who sleep, 24 bytes each: a crowd that
/// watches strangers costs a node no more than 100 MiB.
inline constexpr size_t watchers_per_shard = 64 << 10;

/// Stays of one member in one room that are remembered; what an older one
/// showed is no longer theirs.
inline constexpr size_t stays_per_member = 16;

/// Connections of one node; each also costs the kernel some 10 KB.
inline constexpr size_t connections = 100'000;

/// Of them from one address, unless the operator says otherwise: the users behind one
/// router of a provider or a company.
inline constexpr size_t connections_per_address = 1000;

/// Threads that serve clients. Their index is four bits of every session's id.
inline constexpr size_t io_threads = 16;

/// Addresses, and users, whose rates are remembered before those that count no more
/// are looked for: some 100 bytes each.
inline constexpr size_t visitors_remembered = 4096;
inline constexpr size_t users_remembered = 4096;

/// Requests a second that one user may send to one node, unless the operator says
/// otherwise: many times what people do, and little of what a node can. For a while
/// it may be more: a client that comes back has much to ask.
inline constexpr unsigned user_requests = 1000;
inline constexpr unsigned user_burst_seconds = 4;

/// Passwords waiting to be hashed; at some 15 ms each on one core the last
/// would wait two seconds. Beyond: `overloaded`.
inline constexpr size_t hash_queue = 256;

// -- time -------------------------------------------------------------------------

/// First resend to a device that does not acknowledge; doubles each time.
inline constexpr auto resend_after = 5s;

/// Share by which a resend is moved at random, so that a crowd spreads out.
inline constexpr double resend_jitter = 0.2;

/// Resends before the connection is closed.
inline constexpr unsigned resend_tries = 5;

/// A connection that was silent this long is pinged ...
inline constexpr auto ping_after = 30s;

/// ... and closed after this.
inline constexpr auto dead_after = 75s;

/// Who sends requests only is believed for so long after a login, without asking the user's inbox
/// again. That often its use is noted.
inline constexpr auto quiet_login_for = 5s;
inline constexpr size_t quiet_logins_known = 10'000;
inline constexpr auto quiet_use_noted_every = 5min;

/// A temporary device is forgotten when it was away for so long.
inline constexpr auto temporary_device_for = 1h;

/// What is only needed for some days goes from the disk after these, and a temporary device ends:
/// results of requests that have a name, which hold for a day at least.
inline constexpr unsigned days_kept = 7;

/// API keys of one service.
inline constexpr size_t keys_per_service = 64;

/// Rooms and contacts that somebody leaves at a time who closes the account.
inline constexpr size_t left_at_once = 64;

/// Time to say hello and log in.
inline constexpr auto login_within = 30s;

/// Every so often a share of the sessions looks after its timers ...
inline constexpr auto session_tick = 500ms;

/// ... so that each of them does every five seconds.
inline constexpr size_t session_tick_shares = 10;

/// Requests for which a session makes room when a second one follows to the same room or inbox.
/// Growing one by one would move each of them again.
inline constexpr size_t usual_burst = 16;

/// Timers of rooms and inboxes ring at multiples of this: many share a tick.
inline constexpr std::chrono::microseconds timer_grain = 20ms;

/// A request that was not answered in this time is answered with `retry`.
inline constexpr auto answer_within = 15s;

/// What comes for a shard that nobody leads waits this long for an election.
inline constexpr auto leader_within = 3s;

/// A membership change is answered as pending after this.
inline constexpr auto pending_after = 2s;

/// A request to be a contact that was not answered is over: who did not in a month
/// will not.
inline constexpr auto contact_request_for = 30 * 24h;

/// What is said of a contact that is none any more is forgotten: mail that is
/// still on its way is late by seconds.
inline constexpr auto contact_forgotten_after = 24h;

/// Shards look for such rows of users who do not come. There are up to two for each conversation.
inline constexpr auto contact_sweep_every = 24h;

/// First repeat of an outbox row that was not confirmed; doubles up to a minute.
inline constexpr auto outbox_repeat_after = 2s;
inline constexpr auto outbox_repeat_max = 60s;

/// A room that nobody used this long is passivated.
inline constexpr auto room_idle = 10min;

/// An inbox without a device online is passivated soon: everything in it can
/// be read again.
inline constexpr auto inbox_idle = 10s;

/// Of a user with thousands of conversations an inbox looks at this many at a time, and pauses
/// for so long, unless what it waits for comes sooner: others need not wait for it.
inline constexpr size_t conversations_at_once = 500;
inline constexpr auto conversations_pause = 100ms;

/// For a client without a connection, further pages of the list keep the order of the first one for
/// so long. Finding the order asks every conversation.
inline constexpr auto list_order_kept = 60s;

/// Receipts of one member of a direct chat are sent at most this often ...
inline constexpr auto receipt_every = 100ms;

/// ... and of a room, where each one may go to every member.
inline constexpr auto room_receipt_every = 2s;

/// Receipts are pushed in conversations of up to this many members; in larger
/// ones clients ask for the members.
inline constexpr size_t receipt_members = 32;

/// Members of a room that tells who has read a message: it looks at each of them for
/// every question, and nobody looks through more.
inline constexpr size_t readers_members = 1000;

/// A message may be edited and recalled by who sent it for so long: slips are
/// noticed on the day, and what was agreed must not change later.
inline constexpr auto edit_within = 24h;
inline constexpr auto recall_within = 48h;

/// Who writes is shown at most this often, in conversations of up to
/// `receipt_members`.
inline constexpr auto typing_every = 2s;

/// Who has left is there for others a while longer: most come back at once, on another
/// network. So long also does somebody count as online of whom nothing is known since
/// another node leads them.
inline constexpr auto presence_grace = 6s;

/// A user's presence is told at most this often, however often it changes.
inline constexpr auto presence_every = 2s;

/// When somebody was last seen is written when they leave, and this often before, so
/// that a crash does not make it yesterday.
inline constexpr auto last_seen_every = 5min;

/// A wall clock that leaps forward by so much or more is not believed before it has stood
/// so for a while, in which somebody may look at it: what it ends or deletes does not come
/// back. Less than that ends nothing that matters.
inline constexpr auto leap_least = 60s;
inline constexpr auto leap_stands = 1h;

/// What ends by the wall clock is looked at this often, for that may be set.
inline constexpr auto wall_looked_at_every = 1h;

/// How long messages may be kept at most, besides for ever: a hundred years.
inline constexpr uint64_t retention_seconds_max = 100ull * 365 * 24 * 3600;

/// Messages that are over are looked for this often in a room that is awake ...
inline constexpr auto retention_every = 10s;

/// ... and in those that sleep, a page of this many at a time, this often.
inline constexpr auto retention_sweep_every = 1h;
inline constexpr size_t retention_page = 256;
inline constexpr auto retention_page_every = 1s;

/// A broadcast goes to so many users at a time, and that this often: 5,000 a second.
/// Their chats and inboxes are awake for ten seconds, at some 4 KB each.
inline constexpr size_t broadcast_page = 256;
inline constexpr auto broadcast_page_every = 50ms;

/// Rooms of up to this many members note who is away when something is written; larger
/// ones, whom it mentions.
inline constexpr size_t noticed_members = 256;

/// Who is away and was noted is noted again after this.
inline constexpr auto note_again_after = 10min;

/// Mentions that a notice counts.
inline constexpr size_t noticed_mentions = 1000;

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

/// Cursors that keep moving are written this often, each user's at a moment of their own, or after
/// so many messages. What is lost by a crash is delivered again.
inline constexpr auto cursor_write_after = 5s;
inline constexpr size_t cursor_write_every = 256;
/// After a quiet time of this length, so many changes of cursors are written at once, which needs
/// no timer: those of a message and of its acknowledgement.
inline constexpr auto cursor_quiet_after = 1s;
inline constexpr unsigned cursor_writes_at_once = 2;
/// Cursors wait so long for a sync or an entry of Raft's log that is made anyway.
inline constexpr auto lazy_append_waits = 1s;

/// What should be in history and is not there is read again after this: a
/// follower of a shard is some milliseconds behind its leader.
inline constexpr auto read_again_after = 20ms;

/// Logins by token of one I/O thread that are on their way at a time; each costs a worker
/// some 0.1 ms, and more do not become faster.
inline constexpr size_t logins_at_once = 8;

/// What clients say over HTTP: bytes of a body, and how long a request may take to arrive.
inline constexpr size_t web_body_bytes = 64 << 10;
inline constexpr auto web_request_within = 10s;

/// Bytes of a message in JSON after the login: as large as a piece of a file is in hexadecimal.
inline constexpr size_t web_text_bytes = 192 << 10;

/// Levels of lists and objects in a request in JSON. Requests have four at most, and copying a
/// value recurses.
inline constexpr size_t json_nesting = 16;

/// Bytes of a wrong value that a refusal or a log line repeats: enough to recognize it.
inline constexpr size_t quoted_value_bytes = 80;

/// Bytes of requests in JSON that wait for the answer to a login. Frames may have
/// anonymous_frame_bytes there, and the same requests are up to three times as long in JSON.
inline constexpr size_t json_behind_login_bytes = 192 << 10;

/// Reads of up to page_rows rows for one page of all accounts or rooms over HTTP: one for each
/// shard, and three times as many for direct chats and closed accounts, which are skipped.
inline constexpr size_t reads_per_listing = 256;

/// How long the body of an upload may pause, and a connection may be idle: a proxy must be the one
/// that closes, or it would send a request into a connection that is just being closed.
inline constexpr auto web_body_pause = 30s;
inline constexpr auto web_idle = 75s;
inline constexpr auto web_proxy_idle = 11min;

/// Bytes of a download that wait for the client, beyond which no more are read from disk.
inline constexpr size_t web_unread_bytes = 256 << 10;

/// A WebSocket on which either side was silent for so long is asked whether it is alive: proxies
/// end what is silent for a minute.
inline constexpr auto web_ping_after = 25s;

/// The HTTP endpoint: connections, each with a thread while it is served, bytes of a request, and
/// how long it waits for the other side.
inline constexpr size_t http_connections = 64;
inline constexpr size_t http_request_bytes = 16 << 10;
inline constexpr auto http_patience = 5s;

/// While all http_connections are taken and another one waits, a connection whose request
/// has not arrived within this time gives up its place: probes send theirs at once.
inline constexpr auto http_crowded_patience = 1s;

/// Actors in one list for an operator, some 300 bytes each; and how long their messages
/// may be counted for it.
inline constexpr uint32_t workers_shown = 2000;
inline constexpr auto workers_counted_for = 10s;

/// Names in one answer to an operator, who is told how many there are besides.
inline constexpr size_t named_to_operators = 50;

/// Steps of followed messages that are kept (core/telemetry/tracer.hpp), some 5 MB; and how many
/// conversations and users may be followed at a time.
inline constexpr size_t trace_steps = 1 << 16;
inline constexpr size_t trace_rules = 16;

/// A fact that was asked for and did not come is asked for again after this.
inline constexpr auto ask_again_after = 2s;

/// A shard or store that was asked how it is and did not say so in this time is
/// reported as silent; well before whoever asks the node gives up.
inline constexpr auto report_within = 2s;

/// A wrong admin key is answered after this.
inline constexpr auto admin_refusal_after = 1s;

// -- safety -----------------------------------------------------------------------

/// New people whom an account that registered by itself reaches in a day: in its first
/// `new_account_for`, and later. More than a person meets, and too few for spam.
inline constexpr uint32_t strangers_at_first = 30;
inline constexpr uint32_t strangers_later = 200;
inline constexpr auto new_account_for = 30 * 24h;

/// The most that an operator may allow: each takes 8 bytes in the row of the account.
inline constexpr uint32_t strangers_max = 1000;

/// Names that nobody has, which a user may try in an hour: typing errors, but no dictionary.
inline constexpr unsigned name_misses = 100;
inline constexpr auto name_miss_every = 36s;

/// A contact request of an account that is younger is the first to make place for another one.
inline constexpr auto young_account_for = 7 * 24h;

/// After a refusal, requests of the same user reach nobody for so long.
inline constexpr auto contact_pause = 30 * 24h;

/// Mentions of a user in a conversation notify at most this often.
inline constexpr auto mention_again_after = 30s;

/// How often a user comes back to a room by themselves in a day; each time all members are told.
inline constexpr unsigned returns_per_day = 2;

/// Blocked users whom a receipt names to a room. Who has blocked more shows no receipts in rooms.
inline constexpr size_t blocks_per_receipt = 256;

/// Reactions of one kind to one message of which the seq is kept, for admins who recall them.
inline constexpr size_t reaction_records = 8;

/// How long an offered room may be claimed.
inline constexpr auto offer_for = 7 * 24h;

/// The longest wait of slow mode, and of newcomers, in seconds.
inline constexpr uint32_t room_wait_seconds_max = 7 * 86'400;

/// Bytes of the reason of a ban.
inline constexpr size_t ban_reason_bytes = 256;

/// The log of a room: long enough to see who is trouble again and again.
inline constexpr uint64_t room_log_entries = 10'000;
inline constexpr auto room_log_for = 180 * 24h;

/// Invitations of a user, and how long each holds; a new one replaces the oldest.
inline constexpr size_t invitations_per_user = 256;
inline constexpr auto invitation_for = 30 * 24h;

/// Links of a room, which share one row; their codes; and what holds unless the maker says more.
inline constexpr size_t links_per_room = 50;
inline constexpr size_t link_code_bytes = 16;
inline constexpr auto link_for = 7 * 24h;
inline constexpr uint32_t link_uses = 100;

/// Reports of a user in a day, and those that are remembered for the export.
inline constexpr size_t reports_per_day = 20;
inline constexpr size_t reports_remembered = 256;

/// Messages of one report, messages before each that are copied with it, and bytes of its text.
inline constexpr size_t messages_per_report = 20;
inline constexpr size_t evidence_context = 5;
inline constexpr size_t report_text_bytes = 1 << 10;

/// Bytes of the evidence of a case, and reporters whom it names: each fits an append.
inline constexpr size_t evidence_bytes = 64 << 10;
inline constexpr size_t reporters_per_case = 64;

/// Secrets in a report. Its evidence has fewer sealed records than that.
inline constexpr size_t secrets_per_report = 300;

/// How long a case is kept unless the operator says otherwise: undecided, and after its decision.
inline constexpr auto open_case_for = 180 * 24h;
inline constexpr auto decided_case_for = 30 * 24h;

/// The longest lock that a moderator may order.
inline constexpr auto moderator_lock_max = 30 * 24h;

/// Wipes that a room has in memory; others are ordered again.
inline constexpr size_t wipes_per_room = 64;

/// Messages that a wipe recalls together, with one sync; requests wait meanwhile.
inline constexpr size_t recalls_at_once = 32;

/// Conversations that one outbox relay has ordered to wipe, and waits for; each is awake. Further
/// orders stay on the disk. Orders for a single conversation have as many places again.
inline constexpr size_t wipes_per_relay = 1024;

/// Orders to erase copies that the holder in a shard has in memory, some 200 bytes each. The relay
/// repeats the others.
inline constexpr size_t copy_orders = 16'384;

// -- attachments, threads, pins and timers ----------------------------------------

/// Files beside a text. With their previews and the longest text they stay below page_bytes.
inline constexpr size_t attachments_per_message = 10;

/// A thumbnail, which clients load unasked, and the loudness curve of a voice note.
inline constexpr size_t thumbnail_bytes = 256 << 10;
inline constexpr size_t waveform_bytes = 64;

/// Replies in one thread. A page of a thread reads the index of all of them.
inline constexpr size_t replies_per_thread = 10'000;

/// Threads on a page, and the unread replies that are counted in each.
inline constexpr size_t threads_per_page = 50;
inline constexpr size_t unread_replies_counted = 100;

/// Replies that are counted for a reader who may not see all of a thread, such as a former member.
inline constexpr size_t replies_counted_in_view = 256;

/// Messages on a page of a thread. Each is read by itself.
inline constexpr size_t selected_per_page = 64;

/// Pinned messages of a room. Its row has their seqs, and is written with each change.
inline constexpr size_t pins_per_room = 50;

/// The pause between two messages of a room that mention all members.
inline constexpr auto mention_all_every = 60s;

/// The shortest and the longest time after which messages disappear.
inline constexpr auto disappearing_min = 10s;
inline constexpr auto disappearing_max = 365 * 24h;

/// Tasks that a room does between requests, and its pause once none is due. Requests wait while it
/// reads their rows, so the pause lets tasks gather.
inline constexpr size_t tasks_at_once = 64;
inline constexpr auto tasks_pause = 250ms;

/// Rooms and inboxes that a shard wakes in a second for their timers.
inline constexpr size_t timer_wakes_per_second = 256;

/// How often the time of a pending timer is compared with the clock, which may have been set.
inline constexpr auto timer_looked_at_every = 60s;

// -- push notifications -----------------------------------------------------------

/// Sets of credentials, the name of one, and the hosts that the operator adds to one. All stand in
/// the row of webhooks.
inline constexpr size_t push_apps = 8;
inline constexpr size_t push_app_name_bytes = 32;
inline constexpr size_t push_hosts = 16;

/// How long a message may stay unread before it notifies, by default and at most.
inline constexpr auto push_delay = 3s;
inline constexpr auto push_delay_max = 30s;

/// A room waits so long for each member between two notes, so it wakes about 25 inboxes a second.
inline constexpr auto push_note_per_member = 40ms;

/// In a room with more members only mentions by name notify.
inline constexpr size_t notified_members = 256;

/// Rows of present and past members that tell a user's first token whether a room is that large.
inline constexpr size_t members_counted_for_push = 1024;

/// A call rings in rooms of up to so many members, at most this often, and for so long.
inline constexpr size_t ringing_members = 32;
inline constexpr auto ring_every = 5s;
inline constexpr auto ring_for = 45s;

/// Mentions in one conversation make a sound at most this often.
inline constexpr auto mention_sounds_every = 30s;

/// Messages among which an inbox picks the one to show, and conversations that it reviews at once.
inline constexpr size_t reviewed_messages = 32;
inline constexpr size_t reviews_at_once = 16;

/// A notification that has not reached its device by then is dropped.
inline constexpr auto push_life = 24h;

/// A token or the URL of a subscription, and each of a device's words for notifications.
inline constexpr size_t push_token_bytes = 2 << 10;
inline constexpr size_t push_words_bytes = 64;

/// The text and the title of a notification, and all that a provider is sent.
inline constexpr size_t push_text_bytes = 256;
inline constexpr size_t push_payload_bytes = 3993;

/// Notifications that one device may get in a minute, and its new tokens in an hour.
inline constexpr size_t pushes_per_minute = 20;
inline constexpr size_t push_registrations_per_hour = 10;

/// The wait of a device after a failure. It doubles with each further one.
inline constexpr auto push_retry_after = 10s;
inline constexpr auto push_retry_max = 5min;

/// Requests of one lane that are under way, and those that wait in memory. A lane is an app of APNs
/// or FCM, or a host of Web Push.
inline constexpr size_t push_lane_requests = 500;
inline constexpr size_t push_lane_queue = 4096;

/// A request returns to its inbox if it cannot leave in this time, or then gets no answer.
inline constexpr auto push_leaves_within = 5s;
inline constexpr auto push_answer_within = 10s;

/// A lane that has no connection, or whose key is refused, tries one request this often.
inline constexpr auto push_lane_probe_every = 10s;

/// The wait that Apple asks for after a status of 500 or more.
inline constexpr auto apns_retry_after = 15min;

// -- sealed conversations ---------------------------------------------------------

/// Members of a sealed room, and devices with keys of a user. A Welcome for all fits commit_bytes.
inline constexpr size_t sealed_members = 50;
inline constexpr size_t keyed_devices = 5;

/// The body of a sealed message, which has room for the longest text, and its files and thumbnails.
inline constexpr size_t sealed_body_bytes = 32 << 10;
inline constexpr size_t sealed_files = 2 * attachments_per_message;

/// A public key or the secret of a message, a key package, and a history copy.
inline constexpr size_t sealing_key_bytes = 32;
inline constexpr size_t key_package_bytes = 512;
inline constexpr size_t history_copy_bytes = 80;

/// A commit and its Welcome together. With their history copies they fit one append.
inline constexpr size_t commit_bytes = 116 << 10;

/// Commits of a member in a conversation while its keys are not stale. Each stays on disk.
inline constexpr unsigned commits_per_hour = 10;

/// Users whose packages one request reads, so that the answer stays below page_bytes.
inline constexpr size_t names_with_packages = 16;

/// The part of a key log that is read for one page of history copies.
inline constexpr size_t copies_read_bytes = 1 << 20;

/// An entry of a key log is kept at least so long, for devices that were away.
inline constexpr auto key_log_for = 90 * 24h;

// -- passwords --------------------------------------------------------------------

/// Argon2id, OWASP's first choice for servers (Password Storage Cheat Sheet):
/// 19 MiB, two passes, one lane.
inline constexpr size_t argon2_bytes = 19 << 20;
inline constexpr unsigned argon2_passes = 2;

/// Wrong passwords for one account: ten, then one a minute. Nobody finds a password that
/// is worth anything with 1,440 guesses a day, and who has a token needs none.
inline constexpr auto account_guess_every = 60s;
inline constexpr unsigned account_guesses = 10;

/// From one address, over all accounts: a company's people on a Monday morning.
inline constexpr auto address_guess_every = 6s;
inline constexpr unsigned address_guesses = 20;

/// Attempts to make accounts from one address: each may be a row for ever.
inline constexpr auto address_registration_every = 60s;
inline constexpr unsigned address_registrations = 20;

/// Lines of one address in the audit log besides those of who came in; it must not be
/// filled by them.
inline constexpr auto address_told_every = 60s;
inline constexpr unsigned address_told = 20;

/// The audit log: lines that wait to be written, bytes of a file, and files before the
/// oldest is let go.
inline constexpr size_t audit_lines = 8192;
inline constexpr size_t audit_file_bytes = 10 << 20;
inline constexpr size_t audit_files = 10;

/// The log of reads has one line for each API key and conversation or user in this time.
inline constexpr auto read_logged_every = 10min;

/// Lines that a node remembers for that long, some 200 bytes each. Beyond that it forgets them
/// all, and writes them again.
inline constexpr size_t read_lines_known = 100'000;

/// Days for which lines stay in the audit log by default, and how often older ones are removed.
inline constexpr unsigned audit_days = 365;
inline constexpr auto audit_expire_every = 1h;

/// Of one order of an operator: messages to erase, and bytes of its reason and of what people are
/// told. Together they fit admin_frame_bytes.
inline constexpr size_t erased_at_once = 256;
inline constexpr size_t order_reason_bytes = 256;
inline constexpr size_t decision_text_bytes = 1024;

/// Cases in one answer to a moderator, unless fewer are asked for.
inline constexpr uint32_t cases_listed = 200;

/// How often an erasure that is waited for is looked at: a tick of Raft.
inline constexpr auto erasure_poll = 100ms;

/// Purges that wait on a node, and finished ones whose results it keeps: one for each operator.
inline constexpr size_t purges = 16;

/// The log: lines of one event in a second, beyond which they are only counted. Who asks
/// for `debug` wants to follow whole requests.
inline constexpr uint32_t log_lines_of_event = 100;
inline constexpr uint32_t debug_lines_of_event = 5000;

/// Its lines that wait to be written, at some 400 bytes each; and of --log-file, if there
/// is one, bytes and files before the oldest is let go.
inline constexpr size_t log_lines = 8192;
inline constexpr size_t log_file_bytes = 50 << 20;
inline constexpr size_t log_files = 10;

/// Bytes of a login token, drawn at random.
inline constexpr size_t token_bytes = 32;

/// Bytes of what a node is asked to prove that it knows a token, drawn at random.
inline constexpr size_t challenge_bytes = 32;

// -- webhooks ---------------------------------------------------------------------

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

/// All that waits with the questions of one user: the credit of four connections.
inline constexpr size_t before_send_line_requests = 4 * credit_sends;
inline constexpr size_t before_send_line_bytes = 4 * credit_bytes;

/// Of the words with which the hook refuses.
inline constexpr size_t refusal_bytes = 256;

// -- disk -------------------------------------------------------------------------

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

// -- operating a cluster ----------------------------------------------------------

/// Named keys of operators: they stand in a row that every shard copies.
inline constexpr size_t operators = 64;

/// A node that was asked for another one and has not answered after this is reported as silent. One
/// node may need two rounds of report_within; of all nodes the quick ones should not wait long.
inline constexpr auto node_within = 4s;
inline constexpr auto all_nodes_within = 2500ms;

/// Times that an operator's question is passed on: to the node that it names, and to a leader.
inline constexpr uint8_t admin_hops = 2;

/// Users, rooms or API keys on one page for an operator, and the rows that a search reads for it.
inline constexpr uint32_t listed_entries = 200;
inline constexpr size_t listed_rows = 20'000;

/// The last lines of each log that a node shows to operators, and the bytes of each.
inline constexpr size_t shown_lines = 200;
inline constexpr size_t shown_line_bytes = 2000;

/// The dashboard's code stands in a URL, so it works once and briefly. A session lasts a shift.
inline constexpr auto dashboard_code_for = 30s;
inline constexpr auto dashboard_session_for = 12h;

/// Codes, and sessions, of one node; another one ends the oldest.
inline constexpr size_t dashboard_sessions = 256;

// -- cluster backups and S3 -------------------------------------------------------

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

/// Times that such a request is sent, and the first pause; each further one is four times as long.
inline constexpr unsigned s3_tries = 3;
inline constexpr auto s3_first_pause = 200ms;

/// With --files: jobs that clients wait for, and as many others; threads for each kind.
inline constexpr size_t bucket_jobs = 1024;
inline constexpr size_t bucket_threads = 8;
inline constexpr size_t bucket_background_threads = 2;

/// A client gets `retry` if its piece of a file has not come from the bucket after this.
inline constexpr auto bucket_piece_within = 10s;

/// Bytes of the bucket's files that stay on a node's disk, unless the operator says otherwise. A
/// file stays at least for so long after its last use.
inline constexpr uint64_t file_cache_bytes = 1ull << 30;
inline constexpr auto file_cached_for = 10s;

} // namespace parley::limits
