#pragma once

#include "actors/core/mail/origin.hpp"
#include "actors/core/mail/push_mail.hpp"
#include "actors/core/mail/watch_mail.hpp"
#include "actors/core/mail/webhook_mail.hpp"
#include "schema/command.hpp"
#include "schema/error.hpp"
#include "schema/file_ref.hpp"
#include "schema/ids.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/files.hpp"
#include "schema/one_of.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/record.hpp"
#include "schema/rows/effect.hpp"
#include "schema/wire.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

// What rooms, inboxes, outbox relays and sessions say to each other. Everybody is
// addressed by id, never by handle: a shard finds the room or inbox, the outgoing router
// finds the session. So the same words work across nodes and in a simulation.
//
//   session --room_mail--> shard(conversation) --room_event--> room
//   session --inbox_mail-> shard(user) --------inbox_event---> inbox
//   room, inbox, outbox relay --append--> journal --committed--> back
//   room, inbox, outbox relay --load----> history --rows-------> back
//   room, inbox, outbox relay --parcel--> outgoing router ------------------> session

namespace parley {

// -- who asks, and what -------------------------------------------------------------

/// A user's shard has what an outbox row is about.
struct outbox_confirmed {
  conversation_id conversation;
  uint64_t version = 0;
  user_id user;
};

/// One decoded request. The views of `body` point into `bytes`.
struct request {
  uint64_t number = 0;
  wire::client_body body;
  frame bytes;
  bool probing = false; ///< The user has tried too many names that nobody has.
};

/// The refusal for a user who has tried too many unknown names.
inline constexpr std::string_view too_many_misses = "too many names that nobody has; wait a while";

/// The refusal for a confined user who names a stranger or an unknown user.
inline constexpr std::string_view reaches_no_strangers =
  "a confined user reaches no strangers; the app's backend must open the conversation";

/// The refusal for a search for words while neither the app nor the node has turned that on.
inline constexpr std::string_view search_is_off =
  "a search for words needs --search, or 'search' in the app's settings";

inline constexpr std::string_view prefixes_are_off = "'prefix' needs --search-prefixes";

/// The refusal for a commit without `readers` in a room of more than limits::early_sealed_members.
inline constexpr std::string_view upgrade_for_large_rooms =
  "this app cannot change the keys of a sealed room with more than 50 members; upgrade it";

/// What one connection asked in one burst, in its order.
struct requests {
  origin_ptr from;
  std::vector<request> items;
  std::chrono::microseconds read_at{}; ///< By the steady clock; 0: on another node.
};

/// Whether these are requests of somebody who is gone. They are repeated over another
/// connection, and may be refused there for good: what waited must not come after that.
template <class Event>
bool is_abandoned(const Event& x) {
  auto asked = std::get_if<requests>(&x);
  return asked != nullptr && asked->from->end.gone();
}

/// One request that waits until it can be decided or answered.
struct waiting_request {
  origin_ptr from;
  request what;
  outbox_confirmed confirms{};         ///< Instead of an answer, if it is of a broadcast.
  std::chrono::microseconds read_at{}; ///< As in `requests`.
  bool leader_confirmed = false;       ///< A majority has confirmed this node's term since it came.
};

// -- journal and history -----------------------------------------------------------

/// Asks the journal to make `what` durable. A writer numbers its appends 1, 2,
/// 3 ...; the journal answers them in order. After it refused one it refuses
/// every later one of the same writer. One without rows asks whether the writer's
/// state is still the newest: everything before is durable, and no other node led
/// when it was sent.
///
/// A lazy append gets no answer, and causes no sync of its own for limits::lazy_append_waits. The
/// answer to a later append of its writer covers it.
struct append {
  group_id group;
  uint64_t epoch = 0; ///< In which the writer woke: start count or Raft term.
  writer_id writer;
  uint64_t number = 0;
  effect what;
  bool droppable = false;              ///< May be dropped while the disk takes nothing: cursors.
  bool behind = false;                 ///< The rows are in a log already: store::write_behind.
  bool lazy = false;                   ///< It is droppable, too.
  std::chrono::microseconds sent_at{}; ///< By the steady clock; 0: nobody measures.
  bool may_wait = false; ///< For another append's sync, or if it is droppable for its entry.
};

/// Everything up to `upto` is durable, or can be read if it was written behind;
/// with a code, everything later is refused.
struct committed {
  uint64_t upto = 0;
  ec code = ec::none;
};

/// Asks history on behalf of who lives in `group`; the answer has the same
/// token. Its rows are read as they are now; those of another group perhaps as they
/// were a while ago, unless the latest are asked for: good for messages up to a head
/// that is known, for they never change.
struct load {
  group_id group;
  uint64_t token = 0;
  std::vector<query> queries;
  bool latest = false;

  /// The leader reads its own group without asking a majority whether it still leads. The rows are
  /// then as good as the reader's memory: an answer from them must wait for an append.
  bool unconfirmed = false;

  /// A shard that does not answer is reported in `rows::absent`, and does not fail the load.
  bool partial = false;
};

// -- to a room -----------------------------------------------------------------------

/// An inbox with a device online wants to be told. The shard remembers it for
/// rooms that sleep, and answers with a head. Mail of inboxes that another leader
/// has replaced may come late: only the newest epoch counts. Who was let out and
/// in again is told nothing before their inbox knows, for it would show what was
/// written in between.
struct subscribe {
  user_id user;
  uint64_t epoch = 0;    ///< In which the inbox woke.
  seq_t joined = 0;      ///< Where the last stay begins that the inbox knows.
  bool want_own = false; ///< Also asks for what only the disk knows after a crash.
  bool once = false;     ///< Only asks how far it goes: nobody listens.
  time_us ticket = 0;    ///< The head repeats it.
};

struct unsubscribe {
  user_id user;
  uint64_t epoch = 0; ///< Of the inbox, or of the shard that has none.
};

/// How far a member came. Cumulative: the room keeps the maximum.
struct receipt {
  user_id user;
  record::reach shown{};                                 ///< What others may know.
  record::reach truly{};                                 ///< No less.
  bool discreet = false;                                 ///< Neither shows nor sees what was read.
  std::shared_ptr<const std::vector<user_id>> blocked{}; ///< By the user; only to rooms.
};

/// Asks a room to leave a note for a member at its next change. The room ignores this unless it
/// still stands as described.
struct ask_rest {
  time_us ticket = 0;
  seq_t joined = 0;
  seq_t seq = 0;
  uint64_t revisions = 0;
  receipt told{};
  seq_t first = 0; ///< Retention has deleted what is before it.
};

/// Stands for a subscribe or an unsubscribe to each of a user's resting conversations in one shard.
/// The shard takes it, and reads the user's notes instead of the heads. Only release 0.4.0 sends
/// it.
struct resting_rooms {
  enum class verb : uint16_t { ask, listen, leave };

  struct room {
    conversation_id id;
    seq_t joined = 0;
  };

  verb what = verb::ask;
  user_id user;
  uint64_t epoch = 0;
  time_us ticket = 0;
  std::vector<room> rooms{};
};

/// Answers check_user.
struct user_checked {
  user_id user;
  bool exists = false;
  bool full = false; ///< The conversation list has no place for another room.
  bool contacts_full = false;
  bool blocks_full = false;
  bool asking_full = false;  ///< Has asked too many others.
  bool chats_full = false;   ///< The conversation list has no place for another direct chat.
  bool refuses = false;      ///< Has blocked who would take them in.
  bool invited_only = false; ///< Is not added by that user.
  bool young = false;        ///< The account is some days old.
  wire::audience write = wire::audience::everybody;
  uint32_t wait_ms = 0; ///< What was asked for is over a limit of the day, for so long.
  uint64_t counted = 0; ///< Digest of what was counted against such a limit; 0: there is none.
  bool unlisted_full = false; ///< No stranger may name the user in another conversation.
  bool confined = false;      ///< Only services reach the user.
  bool closed = false;        ///< There was such an account.
  bool blocks_one = false;    ///< Has blocked one of `among`.
  bool has_keys = false;      ///< Has an identity for sealed conversations.
  bool outsider = false;      ///< Was asked for as a user of no tenant, and is one.
  bool locked = false;
  bool service = false;
  right_set denied = 0; ///< The rights that the user lacks.
  bool in_default_directory = false;
};

/// Answers check_file.
struct file_checked {
  user_id user;
  file_ref file;
  bool kept = false; ///< And will be for long enough to be named.
};

/// What a broadcast sends to one user, in the name of a service that is not there.
struct dispatch {
  outbox_confirmed confirms; ///< Once it is durable, or refused for good.
  requests what;
};

/// Messages are to be recalled: by a room, or by all rooms of a user. Comes again and again until
/// it is confirmed.
struct wipe_order {
  outbox_confirmed confirms;
  std::shared_ptr<const record::wipe> what;
};

/// An order that begins or continues a job, or is a part of one. It comes again and again until it
/// is confirmed.
struct job_news {
  outbox_confirmed confirms;
  record::job_order what;
};

/// Who confirms an order to a room, for an outbox relay that waits for users.
constexpr user_id as_confirmer(conversation_id x) noexcept {
  return same_bits<user_id>(x);
}

/// Time passed; something may be due.
struct tick {
  /// A node for development has moved its clock forward by this time, which may be 0. The receiver
  /// compares its timers with the clock at once.
  std::optional<std::chrono::microseconds> skipped{};
};

/// What was on its way to or from `shards` may be lost: another node leads them,
/// or the link to the node that does broke. Who waits for an answer asks again,
/// who subscribed subscribes again. Sessions of `node`, if there is one, are
/// gone or will say that they are not.
struct unsure {
  uint64_t shards = 0; ///< Bit n: shard n.
  node_id node;

  bool concerns(shard_id x) const noexcept {
    return (shards >> x.value & 1) != 0;
  }
};

/// What is said to a node can be sent, or would only be lost. While it cannot, nobody knows
/// how sessions of that node are.
struct reachable {
  node_id peer;
  bool yes = false;
};

/// All addressees of an outbox row with `room_waits` have stored it.
struct outbox_delivered {
  uint64_t version = 0;
};

/// Tells an inbox or a watched room which profile_change its shard has collected. The users are
/// sorted by profile_digest().
struct changed_profiles {
  std::shared_ptr<const std::vector<user_id>> users;
};

/// Returns the part of a user's id that a connection remembers.
inline uint32_t profile_digest(user_id x) noexcept {
  return static_cast<uint32_t>(x.low);
}

using room_event =
  one_of<std::variant<requests, subscribe, unsubscribe, receipt, user_checked, file_checked, tick,
                      dispatch, command, wipe_order, place_order, job_news, ask_rest, resting_rooms,
                      outbox_delivered, watch_lease, changed_profiles>>;
extern template struct one_of<room_event::variant>;

struct room_mail {
  conversation_id to;
  room_event what;
};

// -- to an inbox ----------------------------------------------------------------------

/// A message that has just become durable.
struct stored_message {
  seq_t seq = 0;
  ordinal_t ordinal = 0;
  time_us time = 0;
  user_id sender;
  device_id device;
  uint64_t counter = 0;   ///< 0: a membership event.
  frame bytes;            ///< As it is stored, and as it is pushed.
  bool marks_read = true; ///< Its sender has read all before it.
};

/// Consecutive messages of one conversation. Shared by all who are told.
struct burst {
  conversation_id conversation;
  std::vector<stored_message> messages;
  std::chrono::microseconds durable_at{}; ///< By the steady clock; 0: on another node.
};

using burst_ptr = std::shared_ptr<const burst>;

/// Tells an online member of new messages.
struct new_messages {
  burst_ptr what;
  bool slow = false; ///< It goes by the slow lane: see tell::is_for_crowd.
};

/// Shows a frame on every device, unless its connection is congested.
struct show {
  frame bytes;
  bool droppable = false; ///< Not to devices that are slow as it is.
  bool live = false;      ///< Of a live room, or a piece of a growing message.
  bool slow = false;      ///< It goes by the slow lane: it is a receipt, or for a crowd.
};

/// Something other than a new message may have changed a member's counts or preview.
struct row_changed {
  conversation_id conversation;
  bool slow = false;
};

/// How far a conversation goes, at most to the end of the stay that the inbox
/// knows; answers subscribe.
struct head {
  conversation_id conversation;
  seq_t seq = 0;
  ordinal_t ordinal = 0;
  time_us time = 0;

  receipt told{}; ///< What the room knows of the user.

  // With want_own: the user's last own message, and how often messages have changed for the user.
  bool has_own = false;
  seq_t own_seq = 0;
  ordinal_t own_ordinal = 0;
  uint64_t revisions = 0;
  seq_t first = 0;

  time_us ticket = 0; ///< That of the question; 0: there was none, or the node is of release 0.4.0.
  time_us sort_time = 0;                  ///< With want_own; 0: `time`.
  std::vector<user_id> thread_mentions{}; ///< With want_own: the author of each.
};

/// Answers ask_rest once the decision is durable. A large room refuses.
struct rest_decided {
  conversation_id conversation;
  time_us ticket = 0;
  bool granted = false;
};

/// Answers resting_rooms.
struct notes_found {
  time_us ticket = 0;
  std::vector<conversation_id> unchanged{};
  std::vector<conversation_id> changed{};
};

/// Asks whether a user exists, for a room into which `host` would take them. The host's own inbox
/// counts what the request does against the limits of the day.
struct check_user {
  conversation_id asker;
  user_id host{};
  std::vector<user_id> reaches{};
  record::report_made report{}; ///< Without a conversation: none.
  std::vector<user_id> among{}; ///< Has the user blocked one of these?
  std::string tenant{};         ///< A user of another one does not exist for the room ...
  bool as_outsider = false;     ///< ... unless the room would add the user as one of none.

  /// Tells the answer to this question from a late one to another.
  uint64_t digest() const noexcept {
    auto result = report.conversation.low + report.seq;
    for (auto user : reaches)
      result += user.low;
    for (auto user : among)
      result += user.high;
    return result | 1;
  }
};

/// The user was invited to a room, or that is over; their part of an outbox row.
struct invitation_news {
  uint64_t version = 0;
  record::invitation what;
};

/// One member's part of an outbox row.
struct membership_change {
  conversation_id conversation;
  uint64_t version = 0;
  wire::conversation_kind kind = wire::conversation_kind::direct;
  record::membership what;
  std::vector<std::string> tags{}; ///< The room's tags.
  bool sealed = false;
  seq_t picture = 0;
  seq_t as_of = 0; ///< As in record::outbox.
};

/// One side's part of an outbox row.
struct contact_news {
  conversation_id conversation;
  uint64_t version = 0;
  record::contact what;
};

/// The user was away when this was written; their part of an outbox row.
struct absence_note {
  conversation_id conversation;
  uint64_t version = 0;
  wire::conversation_kind kind = wire::conversation_kind::direct;
  record::absence what; ///< With one user.
};

/// The user has closed the account: is anything left to be left?
struct closing_due {
  conversation_id conversation;
  uint64_t version = 0;
};

/// A connection is gone.
struct detach {
  session_id session;
};

/// A connection is alive and thinks that it is logged in. One that the inbox
/// does not know is closed and comes back.
struct pulse {
  origin_ptr from;
};

// What belongs to a user's files (core/inbox/owned_files.hpp).

/// A request of a session that is to be answered.
struct asker {
  session_id session;
  uint64_t request = 0;
  uint64_t tenant = 0; ///< The tenant_tag() under which a new file counts (inbox/owned_files.hpp).
};

/// A file is on the disks of enough nodes, and the user had all of it or may have it.
struct file_held {
  asker to;
  file_ref file;
};

/// A room lets the user have a file, which nodes with the rows of `home` have.
struct take_file {
  asker to;
  file_ref file;
  shard_id home;
};

/// Asks whether the user keeps a file, for a room that is to name it.
struct check_file {
  conversation_id asker;
  file_ref file;
  std::optional<uint64_t> tenant{}; ///< The room's tenant_tag(). Older nodes do not send it.
  bool bound = false; ///< The request came with an API key that is bound to that tenant.
};

/// Messages of the user name files, or do not any more.
struct naming_change {
  conversation_id conversation;
  uint64_t version = 0;
  std::vector<record::named_file> files;
};

/// Nothing names this file of the user, it seems, and that for long.
struct unneeded_file {
  file_id file;
};

// What inboxes of two users tell each other (core/inbox/people/presence.hpp).

enum class note_kind : uint8_t {
  /// A contact came online. A passivated inbox misses this note, and sends its own at the next
  /// login.
  greet,
  /// Asks for the user's presence, and wakes a passivated inbox.
  ask,
  /// The sender's presence has changed.
  tell,
  /// Answers a greet or an ask. An inbox that is about to greet sends no answer.
  answer,
  /// Answers a tell that no device wants any more. It carries no presence.
  unwanted,
};

/// How a user is, as far as the other one may see that, and whether the user wants to
/// be told of the other one. Counts if it is not of an earlier epoch than the last.
struct presence_note {
  note_kind kind = note_kind::tell;
  user_id user;
  std::string name{}; ///< Empty if there is no such user.
  uint64_t epoch = 0; ///< In which the user's inbox woke.
  wire::presence_state state = wire::presence_state::offline;
  time_us last_seen = 0;
  bool watches = false;
  std::string tenant{};           ///< That of the user who asks.
  bool too_many_watchers = false; ///< The receiver will not be sent changes.
  bool shard_is_full = false;     ///< The receiver's shard could not remember this watcher.
};

/// Tells a shard that a user's profile has changed, or that the account is closed.
struct profile_change {
  user_id user;
};

/// Answers a hash_job.
struct hashed {
  uint64_t token = 0;
  ec code = ec::none;
  bool matches = false;
  std::string hash;
  std::string subject{}; ///< Of a JSON Web Token that passes, as its issuer spells it.
  std::string reason{};  ///< Why one does not pass, for the client.
  time_us expires = 0;   ///< Of one that passes.
};

using inbox_event =
  one_of<std::variant<requests, new_messages, show, head, check_user, membership_change, detach,
                      pulse, hashed, unsure, reachable, tick, file_held, take_file, check_file,
                      naming_change, unneeded_file, contact_news, presence_note, absence_note,
                      command, closing_due, invitation_news, wipe_order, dispatcher_rows,
                      missed_messages, token_news, push_result, job_news, rest_decided, notes_found,
                      row_changed, profile_change, changed_profiles>>;
extern template struct one_of<inbox_event::variant>;

/// Returns true for a push note that goes to all members of a large room.
inline bool is_fan_out(const inbox_event& x) noexcept {
  auto missed = std::get_if<missed_messages>(&x);
  return missed != nullptr && missed->what.fan_out;
}

/// Returns true if the event goes by the slow lane.
inline bool is_slow(const inbox_event& x) noexcept {
  auto news = std::get_if<new_messages>(&x);
  auto shown = std::get_if<show>(&x);
  auto changed = std::get_if<row_changed>(&x);
  return (news != nullptr && news->slow) || (shown != nullptr && shown->slow)
         || (changed != nullptr && changed->slow) || is_fan_out(x);
}

struct inbox_mail {
  user_id to;
  inbox_event what;
};

/// What a room tells those of its subscribers that live in one shard.
struct tell {
  using news = std::variant<new_messages, show, row_changed>;

  conversation_id conversation;
  std::vector<user_id> to;
  news what;

  /// Returns true if so many are told that the work for them yields to all other work.
  bool is_for_crowd() const noexcept {
    return to.size() >= limits::crowd_per_shard;
  }
};

/// Work for the password hasher: hashes `password`, or compares it with `hash`, or
/// checks whether it is a JSON Web Token of `bearer`.
struct hash_job {
  user_id user;
  uint64_t token = 0;
  std::string password;
  std::string hash;
  std::string bearer{};
};

/// A durable message has a link. The previewer answers with an `annotate`, or not at all.
struct preview_job {
  conversation_id conversation;
  seq_t seq = 0;
  std::string tenant;
  std::string link;
};

/// Asks this node to have the disks of all nodes purged, once the subject's data is hidden. The
/// subject then gets the order `reply`, or asks again.
struct erasure_job {
  user_id subject; ///< Also stands for a conversation, or the keeper of a tenant.
  record::job_order::verb reply = record::job_order::verb::account_purged;
  uint64_t step = 0;
  std::vector<std::string> files{}; ///< They are deleted unless somebody keeps them.
};

// -- to the file replicator ------------------------------------------------------------

/// A piece of a file that a user puts. The view of `data` points into `bytes`.
struct put_piece {
  asker from;
  user_id user;
  file_ref file;
  uint64_t offset = 0;
  std::string_view data;
  frame bytes;
  bool kept = false;               ///< The user has the file, if nothing has happened to it.
  bool unnamed = false;            ///< Its hash is not known yet ...
  std::optional<file_ref> found{}; ///< ... and comes with the last piece.
};

/// A piece of a file is wanted that somebody may see; nodes with the rows of `home`
/// have it.
struct get_piece {
  asker from; ///< Without a session: an operator, and the request is a ticket.
  file_ref file;
  shard_id home;
  uint64_t offset = 0;
};

/// A file is to be on the disks of those nodes that have the rows of this user.
struct copy_file {
  asker from;
  user_id user;
  file_ref file;
  shard_id home;
};

using file_job = std::variant<put_piece, get_piece, copy_file>;

/// What an operator allows.
struct file_rules {
  uint64_t file_bytes = limits::file_bytes;      ///< Of one file.
  uint64_t user_bytes = limits::user_file_bytes; ///< Of all files of a user.
  std::chrono::microseconds grace = limits::file_grace;
  std::optional<uint64_t>
    cache_bytes{}; ///< If set, a bucket has the files, and the disk caches them.
};

// -- to an outbox relay ---------------------------------------------------------------------

/// An outbox row has become durable. When all members have it, or after
/// limits::pending_after, `to` is answered with a change.
struct outbox_added {
  record::outbox row;
  session_id to;
  uint64_t request = 0;
  bool pending = false;    ///< The answer says so in any case.
  bool room_waits = false; ///< The room gets outbox_delivered.
};

/// An inbox has failed, perhaps between storing an outbox row and telling of it.
struct outbox_unsure {
  user_id of;
};

using relay_event = std::variant<outbox_added, outbox_confirmed, tick, outbox_unsure>;

struct relay_mail {
  shard_id to;
  relay_event what;
};

// -- to a session ---------------------------------------------------------------------

/// A frame for a client, and the request that it answers (0: a push).
struct outgoing {
  uint64_t request = 0;
  frame bytes;
};

/// What the outgoing router hands to one session.
struct parcel {
  session_id to;
  std::vector<outgoing> frames;
  origin_ptr login;            ///< Set when the session is logged in from now on.
  ec close = ec::none;         ///< Set when the connection is to be closed.
  bool ended = false;          ///< The inbox ended: its next life must be told of the session.
  bool live = false;           ///< Dropped, and counted, while the client does not read.
  bool slow = false;           ///< It comes from the slow lane: writing it to the socket may wait.
  uint16_t misses = 0;         ///< Answers that say that nobody has a name.
  std::string id_secret{};     ///< For the session, which has asked for it. No client gets it.
  bool rights_changed = false; ///< The user lacks other rights from now on ...
  right_set denied = 0;        ///< ... which are these.
  watch_news_ptr watched{};    ///< For all sessions of `to`'s node that watch that room.
};

} // namespace parley
