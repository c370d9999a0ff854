#pragma once

#include "schema/error.hpp"
#include "schema/file_ref.hpp"
#include "schema/frame.hpp"
#include "schema/grant.hpp"
#include "schema/ids.hpp"
#include "schema/limits/safety.hpp"
#include "schema/rows/push_rows.hpp"
#include "schema/scopes.hpp"
#include "schema/wire.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// record.capnp as plain values: what is on disk besides messages. Each has
// encode(x) and decode<T>(bytes), which gives nothing for damaged bytes.

namespace parley::record {

/// Version of keys and records together. A store with a later one is refused.
inline constexpr uint16_t format_version = 15;

/// The first format of a release: every node that can be in a cluster with this one reads it.
/// Stores of such clusters may be marked with an earlier one, and hold rows of an older form.
inline constexpr uint16_t format_released = 9;

/// Before this one nodes proved nothing to clients.
inline constexpr uint16_t format_with_proofs = 10;

/// Nodes that cannot read this one do not take changes of the cluster map from other nodes.
inline constexpr uint16_t format_with_changes_from_anywhere = 10;

/// Nodes that cannot read this one do not know requests without a connection that stays.
inline constexpr uint16_t format_with_quiet_logins = 10;

/// Nodes that cannot read this one neither keep nor serve the file that a profile names.
inline constexpr uint16_t format_with_avatars = 10;

/// Before this one results of sends always had a digest of what was sent: a recall leaves it.
inline constexpr uint16_t format_without_digests = 10;

/// Nodes that cannot read this one know neither silent blocks nor what belongs to privacy, reports
/// and the logs of rooms.
inline constexpr uint16_t format_with_safety = 10;

/// Nodes that cannot read this one lack the feature `apps`.
inline constexpr uint16_t format_with_apps = 11;

/// Nodes that cannot read this one lack the feature `sealed`.
inline constexpr uint16_t format_with_sealing = 11;

/// Nodes that cannot read this one lack the feature `rich`.
inline constexpr uint16_t format_with_rich_messages = 11;

/// Nodes that cannot read this one lack the feature `push`.
inline constexpr uint16_t format_with_push = 11;

/// Programs that cannot read this one would ignore the store's own log, and lose its rows.
inline constexpr uint16_t format_with_log = 11;

/// Operators' keys and cluster backups, and questions that nodes pass on to each other.
inline constexpr uint16_t format_with_operations = 11;

/// Nodes that cannot read this one know neither takeovers nor the secret that signs short tokens.
inline constexpr uint16_t format_with_incarnations = 12;

/// Nodes that cannot read this one lack the feature `mention_spans`.
inline constexpr uint16_t format_with_mention_spans = 12;

/// Nodes that cannot read this one show a message without its file once it has a caption.
inline constexpr uint16_t format_with_captions = 12;

/// Nodes that cannot read this one count messages as unread that have disappeared or were erased.
inline constexpr uint16_t format_with_gone_messages = 12;

/// Nodes that cannot read this one lose the gaps in the places of webhooks.
inline constexpr uint16_t format_with_webhook_gaps = 12;

/// Nodes that cannot read this one leave the endings of a name in a directory when it changes.
inline constexpr uint16_t format_with_name_endings = 12;

/// Nodes that cannot read this one give neither the before-send hook nor notices an app's ids.
inline constexpr uint16_t format_with_ids_for_backends = 12;

/// From this format on, an import takes all that schema/client/moved_state.hpp asks about.
inline constexpr uint16_t format_with_whole_moves = 12;

/// Nodes that cannot read this one lack the feature `readers`.
inline constexpr uint16_t format_with_readers = 12;

/// Nodes that cannot read this one lack the feature `policy`.
inline constexpr uint16_t format_with_policy = 12;

/// Rooms leave notes for members who rest, and lists have cursors.
inline constexpr uint16_t format_with_changes = 12;

/// Nodes that cannot read this one lack the feature `additions`.
inline constexpr uint16_t format_with_additions = 12;

/// Webhooks have names, and operators choose the secrets of webhooks and API keys.
inline constexpr uint16_t format_with_setup = 12;

/// From this format on, the cluster map may name a preferred zone.
inline constexpr uint16_t format_with_preferred_zone = 12;

/// From this format on, nodes pass on the beats of continuous backup.
inline constexpr uint16_t format_with_shipping = 12;

/// Nodes that cannot read this one neither search nor erase the blocks of the search index.
inline constexpr uint16_t format_with_term_blocks = 13;

/// Nodes that cannot read this one do not update the catalog (rows/catalog.hpp).
inline constexpr uint16_t format_with_catalog = 13;

/// Nodes that cannot read this one lack the feature `exact_list`, and the index of lists.
inline constexpr uint16_t format_with_list_index = 13;

/// Nodes that cannot read this one ignore the deltas of a cluster backup, and the ids of timers'
/// events.
inline constexpr uint16_t format_with_timelines = 13;

/// Nodes that cannot read this one lack the feature `lifecycle`, and write no purge marks.
inline constexpr uint16_t format_with_lifecycle = 13;

/// Nodes that cannot read this one do not fan out push notes, and take a dropped edit for a recall.
inline constexpr uint16_t format_with_large_rooms = 13;

/// Nodes that cannot read this one lack the feature `erasure`. They do not update the cursors of
/// jobs, or the indexes of users' files and records.
inline constexpr uint16_t format_with_jobs = 14;

/// Nodes that cannot read this one have no audit trail, and would let in a deactivated user or an
/// expired key.
inline constexpr uint16_t format_with_audit = 14;

/// Nodes that cannot read this one have no watchers, sort times or mentions in threads.
inline constexpr uint16_t format_with_channels = 14;

/// Nodes that cannot read this one ignore the app's settings, and do not track the search index.
inline constexpr uint16_t format_with_app_settings = 14;

/// Inboxes announce changed profiles to all shards.
inline constexpr uint16_t format_with_profile_changes = 14;

/// Nodes that cannot read this one know no issuers of tokens and no adoption, and reset the fields
/// that a write omits.
inline constexpr uint16_t format_with_safe_defaults = 15;

enum class role : uint16_t { person, service };

/// How long a device is remembered.
enum class tenure : uint8_t {
  lasting,
  spare,     ///< Goes before others when there are too many.
  temporary, ///< Until an hour after it was used.
};

struct device {
  device_id id;
  std::string token_hash;
  time_us last_used = 0; ///< To some minutes.
  bool seeded = false;
  wire::device_kind kind = wire::device_kind::other;
  std::string label{};
  time_us created = 0;  ///< 0: not known.
  uint64_t session = 0; ///< The count of its last one among those of the user; 0: none.
  time_us session_start = 0;
  bool session_open = false; ///< Had not ended when this was written.
  record::tenure tenure = tenure::lasting;
  std::string address{};           ///< Of its last login.
  bool has_keys = false;           ///< Its entry in the user's keys counts.
  bool derives_ticket_key = false; ///< Its client may derive the key of tickets from its token.
  uint64_t seeded_at = 0;          ///< It starts at the head of each rest up to this number.
  uint64_t checked_upto =
    0; ///< It lacks no message of the resting conversations up to this number.
  /// The key of its last short token, if another device's logout has ended that key. It grants
  /// nothing, and only tells that token from one of a revoked device.
  std::string ended_token_key{};
  parley::grant grant{}; ///< Of its last login with a new token.
};

/// Of a service, which comes in with it as often as it likes.
struct api_key {
  std::string name;
  std::string token_hash;
  parley::scopes scopes = scope::none;
  time_us created = 0;
  time_us last_used = 0; ///< To some minutes; 0: never.
  time_us expires = 0;   ///< 0: never.
  uint64_t issuer = 0;   ///< Its tokens name this (grant.hpp); 0: it has issued none.

  bool has_expired(time_us now) const noexcept {
    return expires != 0 && expires <= now;
  }
};

/// How a user wants to be shown.
struct profile {
  std::string display_name{};
  std::string avatar{};
  bool avatar_trusted = false; ///< A backend has set it.

  void set_avatar(std::string_view x, bool by_backend) {
    avatar = x;
    avatar_trusted = by_backend && !x.empty();
  }

  friend bool operator==(const profile&, const profile&) = default;
};

struct removal {
  conversation_id conversation;
  uint64_t version = 0;
  uint64_t tenant = 0; ///< As in `mailbox`.

  friend bool operator==(const removal&, const removal&) = default;
};

/// The versions of a conversation list (core/inbox/list/list_changes.hpp).
struct list_log {
  uint64_t version = 0;
  uint64_t oldest = 0; ///< Cursors before this version are too old.
  std::vector<removal> removed{};

  friend bool operator==(const list_log&, const list_log&) = default;
};

/// The state of the index of a user's resting conversations. record.capnp explains the fields.
struct list_index {
  uint32_t incarnation = 0;
  uint64_t first_rest = 0;
  uint64_t last_rest = 0;
  uint64_t shards = 0;
  std::vector<uint64_t> places{};
  uint64_t privacy = 0;
  uint64_t blocks = 0;
  uint64_t swept = 0;
  uint64_t stale_chats = 0;
  uint64_t stale_rooms = 0;

  friend bool operator==(const list_index&, const list_index&) = default;
};

/// Sums over the rests of one scope, for each group (core/inbox/list/list_layout.hpp).
struct list_totals {
  std::vector<uint64_t> conversations{};
  std::vector<uint64_t> unread{};
  std::vector<uint64_t> muted_unread{};
  std::vector<uint64_t> with_sort_time{}; ///< Conversations whose rest has one.
};

/// A row of core/inbox/people/contact_index.hpp.
struct contact_index {
  uint64_t stamp = 0;
  uint64_t epoch = 0;
  std::string users{};
};

/// The receipt of the erasure of an account, or of the deletion of a conversation or a tenant
/// (core/jobs/purge.hpp).
struct erasure {
  // The bits of `retained`. DO NOT CHANGE: they are on disk.
  static constexpr uint8_t in_evidence = 1, in_events = 2;

  time_us requested = 0; ///< 0: nobody has asked for the purge.
  time_us finished = 0;
  uint64_t step = 0;                  ///< Rises with each purge that it needs.
  std::vector<std::string> files{};   ///< The hashes of the files that the next purge deletes.
  uint8_t retained = 0;               ///< Where the last purge has left data of the user.
  uint64_t tenant = 0;                ///< In a receipt: the tenant_tag() of the deleted account.
  std::vector<std::string> holders{}; ///< The keys of some of the rows that retain data.
  std::string after{};  ///< The key of the last keys::deleted_file() that a purge has got.
  time_us deletion = 0; ///< When the deletion of a conversation or a tenant began.
};

/// DO NOT RENUMBER: it is in the keys of jobs.
enum class job_kind : uint8_t {
  delete_conversation,
  delete_user,
  delete_tenant,
  suspend_tenant,
  close_account,
  erase,
  purge,
  wipe,
  order_wipes,
  sum_usage,
  count_usage,
  delete_usage,
  index_shard,
  index_room,
  upgrade_room,
  expire_audit,
  index_search,
};

/// How far a job has come (core/jobs/job_runner.hpp).
struct job {
  std::string step{};  ///< Its name. A later release may have other steps.
  std::string after{}; ///< Where the step goes on: a key, ...
  seq_t seq = 0;       ///< ... or a seq.
  uint64_t done = 0;   ///< The rows or records that all steps have handled.
  time_us begun = 0;
  time_us progressed = 0;
};

struct account {
  std::string name;
  record::role role = role::person;
  std::string password_hash;
  std::vector<device> devices;
  time_us created = 0;
  wire::visibility visibility = wire::visibility::contacts; ///< Who may see how the user is.
  time_us last_seen = 0; ///< When the last device left; 0: it never did.
  record::profile profile{};
  uint64_t sessions = 0;    ///< How many there were, of all devices.
  time_us locked_until = 0; ///< By an operator; before it nobody logs in.
  std::string subject{};    ///< As JSON Web Tokens spell the user; of a derived name: the app's id.
  std::vector<api_key> keys{};
  time_us closed = 0; ///< Since then nobody logs in any more; 0: it is open.
  wire::privacy privacy{};
  bool registered = false; ///< By itself: reaches only so many new people a day.
  day_t reached_on = 0;
  std::vector<uint64_t> reached{}; ///< The new people of that day, by the low halves of their ids.
  bool locked_by_app = false;      ///< Nobody logs in, whatever `locked_until` says.
  bool confined = false;
  std::string directory{};
  std::string data{};        ///< A JSON object.
  std::string token_key{};   ///< Signs short tokens. Without it none is valid.
  bool has_push = false;     ///< The user has a row push_user.
  uint32_t keys_version = 0; ///< Rises with each new identity or device key.
  std::string tenant{};
  std::string rights{}; ///< The name of the profile of rights; empty: the default one.
  record::list_log list_log{};
  std::string renewed_token{};               ///< Nodes write it to service.token.
  std::vector<std::string> earlier_tokens{}; ///< Their hashes. They log in as its device.
  record::list_index list_index{};
  bool metered = false;     ///< The tenant's usage counts it as a user.
  time_us active_until = 0; ///< The end of the last month in which it counts as active.
  record::erasure erasure{};
  bool wiping = false; ///< It is closed, and its conversations are being ordered to forget it.
  bool deactivated =
    false;                ///< Nobody logs in or is notified, and the tenant's usage leaves it out.
  bool moderator = false; ///< Of the watchable rooms of the tenant.
  std::vector<grant> short_token_grants{}; ///< One for each issuer. The newest is last.

  /// An account with a password is its own. Any other belongs to the app.
  bool is_self_registered() const noexcept {
    return !password_hash.empty();
  }
};

/// Returns true if a rescue has made the account, to reserve the name of one that was lost.
inline bool is_placeholder(const account& x) noexcept {
  return x.role == role::person && x.created == 0 && x.closed == 0;
}

struct device_keys {
  device_id device;
  std::string key;
  std::string package;
};

/// The public keys of a user. An entry counts while the account has its device with `has_keys`.
struct user_keys {
  std::string identity;
  std::vector<device_keys> devices{};
  std::string history{};   ///< The signed history key, which outlives the devices.
  uint32_t changes_in = 0; ///< An hour since 1970.
  uint8_t changes = 0;     ///< New device keys in that hour.
};

/// Bytes that the devices of a user have encrypted for each other.
struct vault {
  uint64_t version = 0;
  std::string content{};
};

/// When a device was online.
struct online_session {
  device_id device;
  time_us start = 0;
  time_us end = 0;
};

/// What is between the two of a direct chat.
struct pair {
  struct side {
    time_us asked = 0; ///< 0: did not, or that is settled.
    std::string greeting{};
    bool blocked = false;  ///< By this one.
    bool unheard = false;  ///< The other one is not shown the request.
    bool unspoken = false; ///< The request stands for a first message: this one is not shown it.
    time_us refused = 0;   ///< When the other one last rejected a request of this one.
    user_id addressee{};   ///< The other one, once this one has made a request; nobody: not known.

    friend bool operator==(const side&, const side&) = default;
  };

  uint64_t version = 0; ///< Rises with each change.
  bool contacts = false;
  time_us since = 0; ///< They are contacts, or nothing was asked.
  side lower{};      ///< Of the user with the lower id.
  side higher{};

  friend bool operator==(const pair&, const pair&) = default;
};

/// Where the key log of a conversation stands.
struct sealing {
  uint64_t epoch = 0;       ///< Of its last entry; 0: the conversation is not sealed.
  seq_t head = 0;           ///< The last message when that entry was written.
  uint64_t oldest = 0;      ///< The epoch of the first entry that is kept.
  bool switched = false;    ///< Disappearing messages were switched on or off since the last entry.
  uint64_t member_keys = 0; ///< A digest of the members' keys when the last entry was written.
  std::string readers{};    ///< The tag of the last commit.
  bool lasting = false;     ///< The last commit was for messages that do not disappear.
};

/// After how long the messages of one user of a direct chat disappear.
struct disappearing {
  user_id user;
  uint32_t seconds = 0;
};

struct history_copy {
  user_id user;
  std::string copy;
};

/// A commit. Its epoch is in the key.
struct key_log_entry {
  uint64_t base = 0;
  seq_t head = 0; ///< The last message when it was written.
  user_id sender;
  std::string commit{};
  std::string welcome{};
  std::vector<history_copy> copies{};
};

/// The messages that were changed last (core/timeline/recent_revisions.hpp).
struct recent_revisions {
  struct entry {
    seq_t seq = 0;
    uint64_t revision = 0;

    friend bool operator==(const entry&, const entry&) = default;
  };

  std::vector<entry> entries{};
  uint64_t complete_after = 0; ///< The entries cover all later revisions.

  friend bool operator==(const recent_revisions&, const recent_revisions&) = default;
};

/// The `orphaned` of a room whose owner left before it was imported. No owner leaves at this seq.
inline constexpr seq_t orphaned_before_import = 1;

/// What a search can find. Each level includes those before it. DO NOT RENUMBER.
enum class search_level : uint16_t { none, words, prefixes };

/// There is none but what is between the two, if `created` is 0.
struct conversation {
  wire::conversation_kind kind = wire::conversation_kind::direct;
  std::string title;
  bool open = false; ///< What earlier builds know of `access`.
  time_us created = 0;
  wire::room_access access = wire::room_access::closed;
  bool quiet = false;
  bool dissolved = false;
  std::string announcement{};
  record::pair pair{}; ///< Of a direct chat.
  wire::retention keep{};
  seq_t first = 0;        ///< What is older was let go; 0: nothing was.
  time_us first_time = 0; ///< When that was written, or before; 0: not before `created`.
  ordinal_t gone = 0;     ///< Countable messages that were let go; 0: none, or not counted.
  uint64_t request = 0;   ///< Digest of the one that made it, if that has a name.
  std::string creator{};
  std::string offered_to{};                           ///< Who may claim it ...
  time_us offered_until = 0;                          ///< ... before then.
  seq_t orphaned = 0;                                 ///< Where the owner left; 0: there is one.
  wire::room_role inviters = wire::room_role::member; ///< The lowest role that may invite.
  uint32_t slow = 0;                                  ///< Seconds between two messages of a member.
  uint32_t newcomers = 0;                             ///< Seconds after joining without writing.
  uint64_t logged = 0;                                ///< Entries that its log ever had.
  time_us due = 0;          ///< When something that it keeps for a time ends next; 0: never.
  time_us dissolved_at = 0; ///< 0: not known.
  user_id titled_by{};      ///< Who gave the title; nobody: not known.
  time_us titled_at = 0;
  std::vector<user_id> titled_before{}; ///< Past members and guests may still have their titles.
  bool noted = false;                   ///< Of a room: it needs no backfill.
  bool managed = false;                 ///< It has no owner, and nobody may claim it.
  seq_t shared_from = 0; ///< Current members may read everything from here on; 0: they may not.
  std::string key{};     ///< The app's.
  std::string data{};    ///< A JSON object.
  std::vector<std::string> tags{};
  std::string directory{};
  time_us import_until = 0; ///< When its import ends unless a batch comes; 0: none is under way.
  uint64_t import_fingerprint = 0;
  seq_t imported = 0;    ///< The seq behind the imported messages, once all have come.
  bool sealable = false; ///< Any member may seal the managed room.
  record::sealing sealing{};
  std::vector<seq_t> pins{}; ///< Seqs of pinned messages, in order.
  bool members_mention_all = false;
  uint32_t disappearing = 0; ///< Of a room: seconds after which new messages disappear.
  std::vector<record::disappearing> disappearing_by{}; ///< Of a direct chat.
  time_us timer = 0; ///< The time of its first task (core/timeline/timer_rows.hpp); 0: none.
  seq_t to_note = 0; ///< The seq that its next push note names; 0: no note is planned.
  bool imports_inviters = false; ///< The import that is under way has given `inviters`.
  std::string tenant{};
  std::string type{};     ///< The name of the room type; empty: it has none.
  uint64_t revisions = 0; ///< Rises when stored messages are edited, reacted to or erased.
  seq_t picture = 0;      ///< The event that set its picture; 0: it has none.
  user_id pictured_by{};
  time_us active = 0;    ///< The time under which queries find the room; 0: they do not.
  bool reorders = false; ///< A task is planned that moves `active`.
  user_id listed_upto{}; ///< The lists of later members lack a change, for which a task is planned.
  seq_t files_from = 0;  ///< Messages with files are in the index from here on; 0: none is.
  seq_t terms_from = 0;  ///< No earlier message has a term list; 0: none ever had one.
  recent_revisions recent{};
  seq_t metered_from = 0;  ///< The tenant's usage counts the records from here on; 0: none.
  uint64_t deletion = 0;   ///< The version of the outbox row of a deletion that is under way.
  bool deleted = false;    ///< A backend has deleted it, and no message has followed.
  seq_t notified_upto = 0; ///< Later messages have notified only by their mentions.
  seq_t involved_from =
    0; ///< core/timeline/involvement.hpp covers the records from here on; 0: none.
  uint32_t picture_bytes = 0; ///< What the tenant's usage counts of `picture`.
  std::shared_ptr<const record::erasure> receipt{}; ///< Of its last deletion.
  time_us sort_time = 0;      ///< The time of the last message of the timeline, while ...
  ordinal_t sort_ordinal = 0; ///< ... this is the ordinal of the last record.
  time_us indexed_time = 0;   ///< The time under which queries find the room; 0: `active`.
  uint32_t members = 0;       ///< Current only while the room is open; 0: not known.
  search_level indexed = search_level::none; ///< All messages are indexed at least so.

  /// Returns the seconds after which new messages of this user disappear, or 0.
  uint32_t disappearing_for(user_id user) const noexcept {
    auto own = std::ranges::find(disappearing_by, user, &record::disappearing::user);
    return own == disappearing_by.end() ? disappearing : own->seconds;
  }

  bool is_disappearing() const noexcept {
    return disappearing != 0 || !disappearing_by.empty();
  }

  bool is_sealed() const noexcept {
    return sealing.epoch != 0;
  }

  wire::history_access history() const noexcept {
    return shared_from == 0 ? wire::history_access::joined : wire::history_access::shared;
  }
};

/// A membership: from the event that let the user in to the one that let them
/// out; `last` is 0 while it lasts.
struct stay {
  seq_t first = 0;
  seq_t last = 0;

  friend bool operator==(stay, stay) = default;
};

/// How far a member came in a conversation.
struct reach {
  seq_t delivered = 0;
  seq_t read = 0;

  /// Whether it is news.
  bool merge(const reach& x) noexcept {
    auto before = *this;
    delivered = std::max(delivered, x.delivered);
    read = std::max(read, x.read);
    return before != *this;
  }

  friend bool operator==(const reach&, const reach&) = default;
};

/// A member whom another one has blocked, and how far both were when the room learned of it.
struct blocked_member {
  user_id user;
  reach own{};
  reach theirs{};
};

/// Where an imported member begins.
struct headstart {
  seq_t delivered = 0; ///< No device is pushed anything up to here.
  seq_t read = 0;
  ordinal_t read_ordinal = 0;

  friend bool operator==(const headstart&, const headstart&) = default;
};

/// Changes that concern only one member's row of the list.
struct own_changes {
  seq_t seen = 0; ///< The last record that the member had seen when writing with `unseen_from`.
  ordinal_t seen_ordinal = 0;
  recent_revisions hidden{};
};

/// An unread thread-only reply that mentions a member.
struct thread_mention {
  seq_t root = 0;
  seq_t seq = 0;
  user_id by;
};

struct member {
  std::string name;
  bool owner = false;
  seq_t joined = 0;
  seq_t left = 0;
  reach shown{};               ///< What others may know of how far the member came.
  std::vector<stay> earlier{}; ///< Oldest first.
  bool admin = false;
  time_us muted_until = 0;
  reach truly{};        ///< For operators and push services; no less than what is shown.
  time_us since = 0;    ///< When the user came or went; 0: not known.
  bool vouched = false; ///< Added by an admin.
  bool removed = false; ///< Put out by an admin.
  day_t returned_on = 0;
  uint8_t returns = 0;   ///< How often the user came back by themselves on that day.
  bool discreet = false; ///< Neither shows nor sees what was read.
  ordinal_t before = 0;  ///< Messages before the stay, or in a direct chat before `waits_from`.
  seq_t waits_from = 0;  ///< In a direct chat: the user's settings hold back all from there on.
  std::vector<blocked_member> blocks{};
  std::string data{}; ///< A JSON object.
  record::headstart headstart{};
  uint32_t commits_in = 0; ///< An hour since 1970.
  uint8_t commits = 0;     ///< Those of that hour since the member's last message.
  bool senior = false; ///< Was there before the owner left, and the room was imported after that.
  std::string app_role{}; ///< A role of the room's type, in the place of member or admin.
  bool outsider = false;  ///< The member does not belong to the room's tenant.
  uint32_t hides = 0;     ///< How often the member has hidden messages.
  bool rests = false;     ///< The next change leaves a note for the member.
  bool has_note = false;
  seq_t threads_read = 0; ///< The member has read all threads up to here.
  std::shared_ptr<const own_changes> own{};
  std::vector<thread_mention> thread_mentions{};

  /// Null unless this member has blocked that one.
  const blocked_member* block_of(user_id other) const noexcept {
    auto at = std::ranges::find(blocks, other, &blocked_member::user);
    return at == blocks.end() ? nullptr : &*at;
  }

  wire::room_role role() const noexcept {
    if (owner)
      return wire::room_role::owner;
    return admin ? wire::room_role::admin : wire::room_role::member;
  }
};

/// Who asked to be let into a room, is banned from it or invited.
struct outsider {
  std::string name;
  bool banned = false;
  time_us since = 0;
  time_us until = 0; ///< 0: for ever.
  std::string reason{};
  user_id invited_by{};
  user_id banned_by{};    ///< Who wrote `reason`; nobody: not known.
  bool delegated = false; ///< A backend has invited in the name of `invited_by`.

  /// The list in which the user stands; that of members if it is over.
  wire::member_list list(time_us now) const noexcept {
    if (until != 0 && now >= until)
      return wire::member_list::members;
    if (banned)
      return wire::member_list::banned;
    return invited_by ? wire::member_list::invited : wire::member_list::asking;
  }
};

/// Lets into a room whoever has its code.
struct link {
  std::string hash; ///< Of the code.
  user_id by;
  time_us created = 0;
  time_us until = 0;
  uint32_t uses = 0;      ///< That are left.
  std::string backend{};  ///< The name of `by`, if that is a backend. It need not be a member.
  bool delegated = false; ///< A backend made it for `by`, so the user's rights do not apply.
};

struct links {
  std::vector<link> all;
};

struct invitation {
  conversation_id room;
  std::string title{};
  std::string by{};
  time_us until = 0; ///< 0: it is over.
  uint32_t members = 0;
  bool is_note = false; ///< Invites nobody: the conversation has the user's name or words.
};

/// A message mentions a user.
struct mention {
  user_id by;          ///< Nobody in rows of format 9.
  bool silent = false; ///< The message notifies nobody.
};

enum class case_subject : uint16_t { message, room, user, live };

using wire::case_decision;

/// Opens the sealed record at `seq`, and no other.
struct message_secret {
  seq_t seq = 0;
  std::string secret;
};

/// What was reported of a message, a room or a user.
struct report_case {
  struct report {
    std::string by;
    time_us time = 0;
    wire::report_reason reason = wire::report_reason::other;
    std::string text;
  };

  /// Named by the evidence, and kept for it.
  struct file {
    user_id keeper;
    seq_t seq = 0;
    file_ref what;
  };

  uint64_t version = 0; ///< Rises with each change.
  case_subject about = case_subject::message;
  std::string user{}; ///< Who wrote the message, or was reported.
  std::string title{};
  std::vector<seq_t> seqs{};
  time_us opened = 0;
  time_us until = 0; ///< Then it is deleted.
  bool held = false; ///< An operator has set `until`.
  uint32_t count = 0;
  std::vector<report> reports{}; ///< The first ones.
  case_decision decision = case_decision::open;
  time_us decided = 0;
  std::vector<file> files{};
  std::vector<message_secret> secrets{}; ///< Of sealed records of the evidence.
  std::string tenant{};
  user_id titled_by{}; ///< Who wrote `title`; nobody: not known.
};

/// Copies of messages, in the order of the conversation.
struct evidence {
  std::vector<frame> records;
  bool cut = false; ///< There was more than it has place for.
};

struct report_made {
  time_us time = 0;
  conversation_id conversation;
  seq_t seq = 0;
  std::string user{};
  wire::report_reason reason = wire::report_reason::other;
};

/// The last ones of a user, oldest first.
struct reports_made {
  std::vector<report_made> all;
};

/// Which messages are to be recalled: those at `seqs`, or else those of `users` in that time.
struct wipe {
  std::string by{}; ///< Name of who orders it.
  std::vector<seq_t> seqs{};
  std::vector<user_id> users{};
  time_us since = 0;
  time_us until = 0;
  std::string file{};     ///< Only those that name the file with this SHA-256.
  bool forget = false;    ///< The one user is deleted: the name is taken out of all that is kept.
  bool all_words = false; ///< Also the title and the greetings that `users` wrote since then.
  user_id addressee{};    ///< Whom the one user has asked to be a contact.
  bool titles = false;    ///< To holders of copies: a title of the conversation was erased.
  bool ends_chat =
    false;             ///< Only deletes a direct chat of the one user if no person remains in it.
  uint64_t tenant = 0; ///< The tenant_tag() of a user who is deleted with the tenant, if known.
};

struct client_id {
  uint64_t index = 0;
  uint64_t counter = 0;
  seq_t seq = 0;
  ordinal_t ordinal = 0;
  time_us time = 0;
  uint64_t digest = 0;
  ec refused = ec::none;  ///< Why it was not stored, and never will be.
  bool rewritten = false; ///< The stored text is not the one that was sent.
  bool apart = false;     ///< The record does not mark the conversation as read.
};

struct annotation {
  std::string name;
  std::string data;
  seq_t seq = 0; ///< The event that told of it.
  bool picture = false;
  uint32_t picture_bytes = 0; ///< 0: not known.
};

struct tally {
  std::vector<uint64_t> counts{};
  uint32_t voters = 0;
  bool ended = false;
  seq_t seq = 0; ///< The event of its last change; 0: there was none.
};

/// The bytes of the picture of a link preview or of a room.
struct picture {
  std::string bytes;
};

/// A message that its room sends later, and then its outcome.
struct scheduled {
  time_us at = 0;
  time_us due = 0; ///< The time of its task, which sends it or forgets the outcome.
  wire::scheduled_state state = wire::scheduled_state::waiting;
  std::string message{}; ///< A record with the seq 0. It is empty once sent or cancelled.
  record::role role = role::person;
  seq_t seq = 0;
  std::string refusal{};
  std::string reason{};
  uint32_t metered = 0; ///< The bytes of `message` that the tenant's usage counts.
};

/// What has become of a message.
struct revised {
  struct reaction {
    std::string what;
    uint32_t count = 0;
    std::vector<seq_t> records{}; ///< The latest few that stand, oldest first.

    void add_record(seq_t seq) {
      records.push_back(seq);
      if (records.size() > limits::reaction_records)
        records.erase(records.begin() + 1); // The first one says who saw it.
    }
  };

  std::vector<seq_t> edits{}; ///< Oldest first.
  seq_t recalled = 0;
  std::vector<reaction> reactions{};
  uint32_t replies = 0; ///< In its thread, which outlives a recall.
  seq_t last_reply = 0;
  std::vector<annotation> annotations{};
  record::tally tally{};
  bool no_preview = false; ///< The link preview was removed, so the node adds none.
  time_us remind_at = 0;   ///< The time of its reminder; 0: it has none.
  bool reminded = false;
  uint32_t metered = 0; ///< The bytes of the annotations that the tenant's usage counts.

  /// Returns true if the message is as it was stored.
  bool empty() const noexcept {
    return edits.empty() && recalled == 0 && reactions.empty() && replies == 0
           && annotations.empty() && tally.seq == 0 && !no_preview && remind_at == 0;
  }
};

/// A user's part in a thread.
struct follower {
  seq_t read = 0; ///< The user has read the replies up to here.
  bool following = false;
  bool unfollowed = false;    ///< By choice, so no reply or mention makes the user follow it.
  std::vector<user_id> all{}; ///< Only in the row of nobody: the followers, sorted.

  friend bool operator==(const follower&, const follower&) = default;
};

enum class task_kind : uint16_t { expiry, note, notify, order, lists, scheduled, reminder };

/// Work that a room or an inbox does at a time. The key has the time and a number.
struct task {
  task_kind kind = task_kind::expiry;
  user_id user{}; ///< The sender of a scheduled message.
};

/// How one member reacted to one message.
struct reacted {
  std::vector<std::string> with;
  std::vector<seq_t> records{};   ///< Of each; 0: not known.
  std::vector<uint64_t> chosen{}; ///< The options of its poll for which the member has voted.
  seq_t voted = 0;                ///< The event of that vote.
};

/// What a user made of a conversation.
struct settings {
  bool pinned = false;
  time_us muted_until = 0;
  ordinal_t hidden_below = 0; ///< While fewer messages count than these.
  seq_t unread_from = 0;      ///< It is marked as unread from here on; 0: it is not.
  wire::notify_level notify = wire::notify_level::all;

  friend bool operator==(const settings&, const settings&) = default;
};

/// The limit that a conversation counts against (core/inbox/list/list_places.hpp).
enum class list_place : uint16_t { chat, room, guest_room, past };

/// The state of a conversation when it was last entered in the index of its list. Its rows in the
/// index and its share of the totals follow from this alone (core/inbox/list/list_layout.hpp).
struct rest {
  /// The cursor of a device that has no row of its own.
  struct start {
    device_id device;
    seq_t seq = 0;
  };

  uint64_t number = 0; ///< It rises with each rest of the user.
  seq_t seq = 0;
  ordinal_t ordinal = 0;
  time_us time = 0;
  uint64_t revisions = 0;
  seq_t first = 0;
  seq_t delivered = 0;
  bool wrote = false;
  seq_t preview = 0; ///< The user can see no later message.
  uint64_t unread = 0;
  bool muted = false;
  uint8_t group = 0;
  list_place place = list_place::chat;
  time_us active = 0;
  time_us since = 0;
  uint64_t changed = 0;
  std::vector<uint64_t> scopes{};
  std::vector<start> starts{};
  time_us sort_time = 0; ///< 0: the same as `active`.
};

/// A cursor before this version of the list has seen at least this many revisions.
struct checkpoint {
  uint64_t version = 0;
  uint64_t revisions = 0;

  friend bool operator==(const checkpoint&, const checkpoint&) = default;
};

/// The state of a conversation at the last request for changes.
struct stamp {
  uint64_t digest = 0;
  uint64_t revisions = 0;
  uint64_t changed = 0; ///< The version of the list in which `digest` last changed.
  uint64_t revised = 0; ///< The version in which `revisions` last rose.
  std::vector<checkpoint> checkpoints{};

  friend bool operator==(const stamp&, const stamp&) = default;
};

/// A conversation in a user's list.
struct mailbox {
  wire::conversation_kind kind = wire::conversation_kind::direct;
  std::string title;
  uint64_t version = 0;
  seq_t joined = 0;
  seq_t left = 0;
  seq_t read_seq = 0;
  ordinal_t read_ordinal = 0;
  std::vector<stay> earlier; ///< Oldest first.
  time_us since = 0;         ///< When the user was let in or out.
  record::settings settings{};
  bool guest = false; ///< Was let in by others without having asked, and never wrote.
  std::vector<std::string> tags{};
  seq_t imported = 0; ///< No device is pushed anything up to here.
  bool sealed = false;
  std::shared_ptr<const record::rest> rest{};
  record::stamp stamp{};
  seq_t picture = 0;
  bool large = false;           ///< The room has refused a rest.
  bool added_by_person = false; ///< Before format 13, backends' memberships had `guest`, too.
  uint64_t tenant = 0;          ///< Only in the list of a service without a tenant; 0: not known.
  time_us sort_time = 0;        ///< Of a room that the user has left; 0: `since`.

  /// Whether nobody is to be bothered with what is written in it.
  bool is_muted(time_us now) const noexcept {
    return now < settings.muted_until;
  }
};

struct cursor {
  seq_t seq = 0;
  uint64_t own = 0; ///< Of the last, written by the device, that may not know of it.
  seq_t began = 0;  ///< Where it was when it was new. Up to there it got nothing.

  /// Most that the device itself said it holds.
  seq_t heard() const noexcept {
    return seq - std::min(seq, own);
  }
};

/// What one member's mailbox must become.
struct membership {
  user_id user;
  std::string title;
  seq_t joined = 0;
  seq_t left = 0;
  ordinal_t ordinal = 0;
  std::vector<stay> earlier;
  bool guest = false; ///< Was let in by others without having asked.
  record::headstart headstart{};
  time_us sort_time = 0; ///< As in `mailbox`.
};

/// A file that a user has put or keeps.
struct kept_file {
  file_ref file;
  uint64_t names = 0; ///< Messages of the user that name it.
  time_us since = 0;  ///< From then on the grace counts, if there are none.
};

/// Whether a message of a user names a file.
struct naming {
  uint64_t version = 0;
  bool named = false;
};

/// The key of the hashes of an app's ids and keys (app_ids.hpp). It never changes.
struct id_secret {
  std::string bytes;
};

/// What all files of a user take.
struct file_usage {
  uint64_t bytes = 0;
  uint64_t files = 0;
  uint64_t metered = 0; ///< The bytes that the tenant's usage counts.
};

/// A change of a tenant's usage, or a sum of changes (core/timeline/usage_rows.hpp).
struct usage {
  int64_t messages = 0;
  int64_t message_bytes = 0;
  int64_t users = 0;
  int64_t active_users = 0; ///< Those whose first activity of the month it was.
  int64_t file_bytes = 0;
  int64_t service_file_bytes = 0; ///< Of services without a tenant, which outlive its deletion.

  friend bool operator==(const usage&, const usage&) = default;
};

/// A message names a file of who sent it, or does not any more.
struct named_file {
  seq_t seq = 0;
  file_ref file;
  bool named = false;
  bool forget = false;  ///< The conversation is deleted with its tenant: no row may remember it.
  bool release = false; ///< No message is meant: an erasure ends the file's grace.
};

/// What is between a user and somebody else.
struct contact {
  user_id user; ///< The other one.
  std::string name;
  uint64_t version = 0; ///< Of the pair.
  wire::contact_state state = wire::contact_state::none;
  time_us since = 0;
  std::string greeting{};
  bool blocked = false;
  std::string remark{};
  bool young = false; ///< The account that asks is some days old.
  time_us seen = 0;   ///< When the user was last seen, for the other one, who is blocked.
};

/// What a row of one user's contacts must become.
struct contact_change {
  user_id user; ///< Whose list it is.
  record::contact what;
};

/// How far a broadcast has come.
struct walk {
  user_id service; ///< Who sends it; 0: it is no broadcast.
  std::string name;
  shard_id shard;
  user_id after;        ///< Who has it, in this shard; all in earlier ones do.
  std::string tenant{}; ///< Only its users get it.
};

/// Who was away when a message was written.
struct absence {
  struct user {
    user_id id;
    bool mentioned = false;
    bool only_mentioned = false; ///< Would not be noted without that.
  };

  std::string sender;
  seq_t seq = 0;
  ordinal_t ordinal = 0;
  time_us time = 0;
  std::vector<user> users{};
};

/// For who tells users what they missed.
struct notification {
  std::string name;
  wire::conversation_kind kind = wire::conversation_kind::direct;
  std::string title;
  std::string sender;
  seq_t seq = 0;
  uint64_t unread = 0;
  uint32_t mentions = 0;
  bool mentioned = false;
  time_us time = 0; ///< Of the message.
  user_id user{};
  conversation_id conversation{};
};

/// The next stage of a tenant's job. A suspension has only the first stage.
enum class tenant_stage : uint16_t { none, shut_out, rooms, chats, guests, users, usage };

struct tenant {
  std::string name;
  time_us created = 0;
  wire::tenant_state state = wire::tenant_state::active;
  tenant_stage stage = tenant_stage::none;
  time_us not_before = 0; ///< The job waits until all nodes know the state.
  user_id after{};        ///< The last entry of the index that this stage has ordered.
  uint64_t deleted_conversations = 0;
  uint64_t deleted_users = 0;
  time_us delete_at = 0; ///< When a suspended tenant's deletion begins; 0: never.
  wire::quotas quotas{};
  bool metered = false; ///< Its usage has all users and their files, also those of earlier formats.
  uint32_t deletion_days = 0; ///< Of the request that has set `delete_at`; 0: it is not known.
  bool was_suspended = false; ///< Before its deletion was scheduled.
};

/// An entry of the audit trail (rows/audit_rows.hpp). The texts are as in wire::audit_record.
struct audit {
  time_us time = 0;
  std::string action{};
  std::string actor_kind{};
  std::string actor{};
  std::string tenant{};
  std::string target{};
  std::string detail{};
  std::string reason{}; ///< Given by an operator. Backends do not see it.

  /// The account that is the target. A person's name is not stored, so that an erasure leaves none:
  /// `target` is empty then, and so is `actor` if that is the same person.
  user_id user{};
};

/// An order that begins or continues a job, or is a part of one.
struct job_order {
  enum class verb : uint16_t {
    announce,            ///< To the tenant's inbox: something was made in the tenant.
    go_on,               ///< To the tenant's inbox: its job is not done.
    shut_out,            ///< To a user: the tenant is suspended, or is being deleted.
    end_conversation,    ///< To a conversation: it deletes all of its rows.
    end_user,            ///< To a user, who does the same. A guest deletes only the entry.
    forget_conversation, ///< From a conversation that ends, to a member whose list stays.
    forget_chat,         ///< The same from a direct chat, which may go on behind `number`.
    delete_conversation, ///< From a conversation to itself: its deletion is not done.
    fold_usage,          ///< From a shard to its keeper: a period has ended.
    end_usage,           ///< To the inboxes of nobody: they delete the tenant's usage.
    erase_account,       ///< From an inbox to itself: its erasure is not done.
    account_purged,      ///< From a node to that inbox: the purge of step `number` is done.
    build_catalog,       ///< From a shard to its keeper: the catalog is incomplete.
    erase_conversation,  ///< From a conversation to itself: its erasure is not done.
    conversation_purged, ///< As `account_purged`, to a conversation ...
    tenant_purged,       ///< ... and to a tenant.
    expire_audit, ///< From a shard to its keeper: audit records before the time `number` are due.
    end_issuer,   ///< From a service to the keeper of shard 0: the issuer `number` ends at `time`.
  };

  verb what = verb::announce;
  std::string tenant{};
  uint64_t number = 0;
  uint8_t retained = 0; ///< Of `account_purged`: as in `erasure`.
  std::vector<std::string> holders{};
  time_us time = 0;
};

/// A word list, with an entry in each line.
struct words {
  std::string lines;
};

struct outbox {
  conversation_id conversation{};
  uint64_t version = 0;
  wire::conversation_kind kind = wire::conversation_kind::direct;
  std::vector<membership> members{};
  user_id keeper{}; ///< Whose files these are; no members then.
  std::vector<named_file> namings{};

  std::vector<contact_change> contacts{};
  record::walk walk{};
  record::absence absence{};
  user_id closing{}; ///< Who closed the account, and still leaves rooms and contacts.
  record::invitation invitation{};
  std::vector<user_id> invited{};
  record::wipe wipe{};
  std::vector<conversation_id> wiped{}; ///< Those that are to do it; none: all of `wipe.users`.
  bool erases = false; ///< Takes erased words out of the lists of users: an operator waits for it.
  std::vector<user_id> holders{};  ///< Of copies of what `wipe` has taken; they get it last.
  std::vector<std::string> tags{}; ///< The room's tags, for the lists of `members`.
  bool sealed = false;             ///< For the same lists.
  push_note note{};
  token_claim claim{};
  job_order order{};
  std::vector<user_id> ordered{}; ///< The users or conversations that get `order`.
  seq_t picture = 0;              ///< The room's picture, for the lists of `members`.
  seq_t as_of = 0; ///< The seq at which `members` stood so, unless `version` is that seq.
};

/// The search terms of a message that is not in a block yet (core/timeline/term_rows.hpp).
struct term_list {
  std::vector<uint64_t> terms;
};

struct counter {
  uint64_t value = 0;
};

struct node_identity {
  uint64_t cluster = 0;
  node_id node;
  uint64_t disk = 0; ///< Drawn with the data directory.

  /// The data that a founder began with: the time of a backup, or `founded_empty`. It is 0 for a
  /// node that joined, or whose founding build did not note it.
  uint64_t founded_with = 0;

  /// The names of the cluster keys that the node had last, and of the keys that it wrote with.
  std::vector<uint64_t> cluster_keys{};
  std::vector<uint64_t> writing_keys{};

  static constexpr uint64_t founded_empty = 1;
};

frame encode(const account& x);
frame encode(const user_keys& x);
frame encode(const vault& x);
frame encode(const key_log_entry& x);
frame encode(const conversation& x);
frame encode(const member& x);
frame encode(const outsider& x);
frame encode(const links& x);
frame encode(const invitation& x);
frame encode(const mention& x);
frame encode(const report_case& x);
frame encode(const evidence& x);
frame encode(const reports_made& x);

/// Results of one device that were stored together, oldest first: at least one,
/// at most limits::client_ids_per_row.
frame encode(std::span<const client_id> xs);
std::vector<client_id> decode_client_ids(std::string_view bytes);

frame encode(const revised& x);
frame encode(const reacted& x);
frame encode(const follower& x);
frame encode(const task& x);
frame encode(const picture& x);
frame encode(const scheduled& x);
frame encode(const mailbox& x);
frame encode(const list_totals& x);
frame encode(const contact& x);
frame encode(const contact_index& x);
frame encode(const cursor& x);
frame encode(const online_session& x);
frame encode(const kept_file& x);
frame encode(const naming& x);
frame encode(const file_usage& x);
frame encode(const erasure& x);
frame encode(const job& x);
frame encode(const audit& x);
frame encode(const usage& x);
frame encode(const id_secret& x);
frame encode(const tenant& x);
frame encode(const words& x);
frame encode(const outbox& x);
frame encode(const notification& x);
frame encode(const term_list& x);
frame encode(const counter& x);
frame encode(const node_identity& x);

template <class T>
std::optional<T> decode(std::string_view bytes);

} // namespace parley::record
