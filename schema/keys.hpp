#pragma once

#include "schema/ids.hpp"

#include <array>
#include <bit>
#include <compare>
#include <cstring>
#include <optional>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

// clang-format off
//
// The grammar of keys. DO NOT CHANGE: it is on disk.
//
//   key          = shard kind rest
//   shard        = one byte, 0 .. 63, or 64 for the cluster map; 128 more for what the shard's
//                  Raft group keeps for itself; 255 is the node's own range
//   kind, rest   = 'a' user                              Account
//                | 'b' user conversation                 Mailbox
//                | '4' user view number conversation     Counter (it is in that view of the list: 1), ContactIndex
//                | '5' user scope                        ListTotals
//                | 'k' user user                         Contact
//                | 'v' user device conversation          Cursor
//                | 'c' conversation                      Conversation
//                | 'm' conversation user                 Member
//                | 't' conversation seq                  ServerFrames (message_row.hpp)
//                | 'd' conversation user device slot     ClientId
//                | 'i' conversation user day name        ClientId (of a send that has a name)
//                | 'o' conversation version              Outbox
//                | 'e' conversation seq                  Revised
//                | 'r' conversation seq user             Reacted
//                | 'j' conversation term -seq            Counter, TermList (core/timeline/term_rows.hpp)
//                | 'w' conversation user                 Outsider
//                | 'q' conversation user seq             Mention
//                | 'h' conversation user seq             Counter (the user hid it: 1)
//                | '6' conversation user seq             Counter (the message is not unread for the user: 1)
//                | 'Z' conversation seq                  Counter (a bit for each message up to seq that is gone)
//                | 'P' conversation root seq             Counter (it is a reply in that thread: 1)
//                | 'N' conversation user -root           Follower
//                | '1' conversation seq                  Picture (of a link preview; the highest seq: of the room)
//                | '2' label -time conversation          Counter (the room has the tag or type, and was active then: 1)
//                | '3' conversation user number          Scheduled
//                | 'Y' owner time number                 Task
//                | 'T' user time owner is-user           Counter (of nobody: the owner's first task is due then: 1)
//                | 'l' conversation -index               ServerFrame (an entry of the room's log)
//                | 'L' conversation                      Links
//                | 'x' conversation seq                  Case (seq 0: of a room or a user)
//                | 'E' conversation seq                  Evidence
//                | 'X' user                              ReportsMade
//                | '0' user                              Erasure (a receipt: the account was deleted with its tenant)
//                | 'K' user                              UserKeys
//                | 'A' user slot                         Vault
//                | 'Q' user                              PushUser
//                | 'J' user conversation                 Alerted
//                | 'O' token                             TokenClaim (in the shard of the token)
//                | 'G' conversation epoch                KeyLogEntry
//                | 'f' user conversation                 Invitation
//                | 'U' user conversation                 Counter (unlisted, and may have the user's name or words: 1)
//                | 'B' file                              Counter (the file is banned since then; in every shard)
//                | 'y' file user                         KeptFile (in the user's shard)
//                | 'z' user conversation seq             Naming
//                | 'g' user [[file] tag]                 FileUsage (with a tag: in that tenant; with a file: of that file alone)
//                | 'u' user slot2                        OnlineSession
//                | 'p' user conversation                 Counter (in the conversation's shard: it has changed for the user: 1)
//                | 's' conversation                      Counter (messages before it may be gone)
//                | 'n' time user conversation2 seq       Notice (in the user's shard)
//                | 'H' user                              Webhooks (of nobody, in every shard)
//                | 'R' user webhook                      Counter (of nobody: replays that are finished)
//                | 'S' user                              IdSecret (of nobody, in shard 0)
//                | 'D' directory word (user | conversation)  Counter (the name or title has the word: 1)
//                | 'M' tenant                            Tenant
//                | 'C' (tenant | type | app) slot        Counter (slot 0: the version; 255: the tenant was deleted: 1), Words
//                | 'I' tenant entry (user | conversation) [seq]  Counter (it is the tenant's: 1)
//                | '_' [topic [time] owner]              Counter (an entry of rows/catalog.hpp; alone: it is complete)
//                | 'W' conversation                      Places (of webhooks)
//                | 'V' user webhook time                 Event (that the webhook has not had)
//                | 'F' source webhook number             Event (a dead letter)
//                | '7' tag part rest                     Usage (of the tenant in this shard: see usage_part)
//                | '8' period tag                        Counter (the tenant has usage rows of that period: 1)
//                | '9' owner                             nothing (a purge mark: it is only ever deleted)
//                | '!' owner job number                  Job (how far it has come)
//                | '#' owner user day file2              KeptFile (it lost its last use in the owner's name; in any shard)
//                | '$' user file                         KeptFile (an index of the user's rows 'y')
//                | '%' conversation user seq             Counter (core/timeline/involvement.hpp: 1)
//                | '&' user conversation                 Counter (it may be a direct chat of the closed account: 1)
//                | '*' tag time number                   Audit (rows/audit_rows.hpp)
//                | '+' user conversation                 Counter (the deleted direct chat is muted until then)
//                | 'f' | 'a' | 'n'                       Counter (format, agreed one, starts)
//                | 'c'                                   NodeIdentity
//                | 'r' | 'b'                             Counter (a restore has begun: 1; its backup's time)
//                | 'o'                                   RestoreNote
//                | 'z' reach owner number                Counter (a purge note: 1)
//                | 'w' | 'm'                             Counter (the log's position and mark)
//                | 'p'                                   ClusterMap
//                | 'd'                                   the node's deployment: 16 bytes
//                | 'e'                                   Incarnation (of a single node, or before a map has it)
//                | 't'                                   Counter (tokens of earlier formats hold until then)
//                | 'h'                                   HardState (Raft)
//                | 'l' index                             LogEntry (Raft)
//                | 's'                                   Snapshot (Raft)
//                | 'i'                                   Counter (Raft: applied)
//                | 'x'                                   Counter (Raft: rows are being replaced)
//
//   user, conversation, file, source, owner   = 16 bytes
//   token                                     = 16 bytes: a hash of a push token
//   tenant, type                              = 16 bytes: the inbox that owns its rows (tenants.hpp)
//   tag                                       = 8 bytes: a tenant_tag() (tenants.hpp)
//   view, scope                               = 4 and 8 bytes (core/inbox/list/list_layout.hpp)
//   topic                                     = 1 byte: a catalog::topic; `due` and `key_expiry` have a time
//   entry                                     = 1 byte: a keys::entry_kind; only a case has a seq
//   device, seq, version, index, term, time   = 8 bytes
//   label                                     = 16 bytes: a hash of a tenant, and of a tag or a room type
//   -seq, -index, -root, -time                = 8 bytes: the complement of the number
//   conversation2                             = 8 bytes: the last of a conversation
//   file2                                     = 8 bytes: the first of a file
//   job                                       = 1 byte: a record::job_kind
//   name, webhook, number, epoch, root        = 8 bytes
//   directory                                 = 16 bytes: a hash of its name and of what it lists
//   word                                      = 12 bytes: its beginning, filled up with zeros
//   day                                       = 2 bytes: since 1970
//   period                                    = 8 bytes: limits::usage_period since 1970
//   part, reach                               = 1 byte: a keys::usage_part, a keys::purge_reach
//   slot                                      = 1 byte: index % 256, or the slot of a vault or of words
//   is-user                                   = 1 byte: 1 if the owner is a user, 0 if it is a conversation
//   slot2                                     = 2 bytes: count of a user's sessions % 1024
//
// rows/row_kinds.hpp names each kind of a shard's rows, and says what becomes of it.
//
// Numbers are big-endian and fixed width, so that the order of keys is the
// order of the conversation. A key starts with its shard, so that a shard is
// one contiguous range, which Raft's own rows are not in.
//
// clang-format on

namespace parley {

/// Bytes that all keys of one owner share: shard, kind, user or conversation. Filters
/// are built over them; nearly every scan stays within one owner.
inline constexpr size_t owner_bytes = 18;

/// The bytes of one key, inline: keys are made by the hundred thousand.
class key {
public:
  static constexpr size_t capacity = 47;

  std::string_view bytes() const& noexcept {
    return {bytes_.data(), size_};
  }

  std::string_view bytes() const&& = delete; // Would point into what is about to end.

  key& byte(uint8_t x) noexcept {
    bytes_[size_++] = static_cast<char>(x);
    return *this;
  }

  key& number(uint64_t x) noexcept {
    if constexpr (std::endian::native == std::endian::little)
      x = __builtin_bswap64(x);
    std::memcpy(&bytes_[size_], &x, sizeof x);
    size_ += sizeof x;
    return *this;
  }

  template <class Tag>
  key& id(wide_id<Tag> x) noexcept {
    return number(x.high).number(x.low);
  }

  /// A key from the store, cut to what a key can hold.
  static key from(std::string_view bytes) noexcept;

  friend bool operator==(const key& a, const key& b) noexcept {
    return a.bytes() == b.bytes();
  }

  friend std::strong_ordering operator<=>(const key& a, const key& b) noexcept {
    return a.bytes() <=> b.bytes();
  }

private:
  std::array<char, capacity> bytes_;
  uint8_t size_ = 0;
};

/// Keys from `from` on, before `to`.
struct key_range {
  key from;
  key to;
};

namespace keys {

inline constexpr uint8_t node_range = 255;
inline constexpr uint8_t raft_range = 128; ///< With the shard added.

key account(user_id user);
key mailbox(user_id user, conversation_id conversation);
key list_entry(user_id user, uint32_t view, uint64_t number, conversation_id conversation);
key list_totals(user_id user, uint64_t scope);
key contact(user_id user, user_id other);
key cursor(user_id user, device_id device, conversation_id conversation);
key conversation(conversation_id conversation);
key member(conversation_id conversation, user_id user);
key message(conversation_id conversation, seq_t seq);
key client_id(conversation_id conversation, user_id user, device_id device, uint64_t index);
key named_result(conversation_id conversation, user_id user, day_t day, uint64_t name);
key outbox(conversation_id conversation, uint64_t version);

// What the version of an outbox row counts: the seqs of changes of members, or the versions of
// what is between two users; with one of these bits something else. DO NOT CHANGE: it is on disk.
inline constexpr uint64_t outbox_of_time = uint64_t{1} << 60;    ///< Times at which it was written.
inline constexpr uint64_t outbox_of_absence = uint64_t{1} << 61; ///< Times of messages.
inline constexpr uint64_t outbox_of_age = uint64_t{1} << 62;     ///< Seqs that were let go.
inline constexpr uint64_t outbox_of_files = uint64_t{1} << 63;   ///< Seqs of messages.

key revised(conversation_id conversation, seq_t seq);
key reacted(conversation_id conversation, seq_t seq, user_id user);
key outsider(conversation_id conversation, user_id user);
key mention(conversation_id conversation, user_id user, seq_t seq);
key hidden(conversation_id conversation, user_id user, seq_t seq);
key uncounted(conversation_id conversation, user_id user, seq_t seq);
key reply(conversation_id conversation, seq_t root, seq_t seq);

/// The seqs that share a row of gone messages, one for each bit of its number. The key has the last
/// of them. DO NOT CHANGE: it is on disk.
inline constexpr seq_t seqs_per_gone_row = 64;

/// The row that has the bit of this seq.
key gone(conversation_id conversation, seq_t seq);

key follower(conversation_id conversation, user_id user, seq_t root);
key posting(conversation_id conversation, uint64_t term, seq_t seq);
key room_log_entry(conversation_id room, uint64_t index);
key picture(conversation_id conversation, seq_t seq);
key room_picture(conversation_id room);
key active_room(user_id label, time_us active, conversation_id room);
key scheduled(conversation_id conversation, user_id user, uint64_t id);
key links(conversation_id room);
key report_case(conversation_id conversation, seq_t seq);
key evidence(conversation_id conversation, seq_t seq);
key reports_made(user_id user);
key erasure_receipt(user_id user);
key user_keys(user_id user);
key vault(user_id user, uint8_t slot);
key push_user(user_id user);
key alerted(user_id user, conversation_id conversation);
key token_owner(token_id token);
key key_log_entry(conversation_id conversation, uint64_t epoch);
key invitation(user_id user, conversation_id room);
key unlisted(user_id user, conversation_id conversation);
key banned_file(shard_id shard, file_id file);
key kept_file(user_id user, file_id file);
key naming(user_id user, conversation_id conversation, seq_t seq);
key file_usage(user_id user, uint64_t tenant = 0);
key file_claim(user_id user, file_id file, uint64_t tenant);
key_range file_claims(user_id user, file_id file);
key online_session(user_id user, uint64_t count);
key reclaimed(conversation_id conversation);
key change_note(user_id user, conversation_id conversation);
bool is_reclaimed(const key& x) noexcept;
key notification(time_us time, user_id user, conversation_id conversation, seq_t seq);
key settings(shard_id shard);
key replays(shard_id shard, webhook_id webhook);
key id_secret();

/// The rows of a directory lie in the shards of the users or rooms that it lists.
key directory_entry(std::string_view directory, std::string_view word, user_id user);
key directory_entry(std::string_view directory, std::string_view word, conversation_id room);

/// The entries of a shard whose words begin with `prefix`. `Id` says what they list.
template <class Id>
key_range directory_entries(shard_id shard, std::string_view directory, std::string_view prefix);

key webhook_places(conversation_id conversation);
key person_event(user_id user, webhook_id webhook, time_us time);
key dead_letter(event_source source, webhook_id webhook, uint64_t number);
key tenant(user_id owner);
key tenant_tombstone(user_id owner);
key words_version(user_id owner);
key words(user_id owner, uint8_t action);

/// The kind of an entry in the index of a tenant. Each lies in the shard of what it names, and is
/// written with that. DO NOT CHANGE: it is on disk.
enum class entry_kind : uint8_t {
  user = 'u',
  room = 'r',
  chat = 'c',   ///< Any other conversation, also one that has only a contact or reports.
  guest = 'g',  ///< A user of no tenant who was added to one of its rooms.
  report = 'x', ///< A case.
};

key tenant_entry(user_id tenant, entry_kind kind, user_id of);
key tenant_entry(user_id tenant, entry_kind kind, conversation_id of);
key case_entry(user_id tenant, conversation_id conversation, seq_t seq);

/// The prefixes of tenants, of entries and of cases in shard 0. See core/timeline/spread_page.hpp.
key tenants_prefix();
key entries_prefix(user_id tenant, entry_kind kind);
key cases_prefix();

/// The rows of a tenant's usage in one shard (core/timeline/usage_rows.hpp). DO NOT CHANGE: it is
/// on disk.
enum class usage_part : uint8_t {
  messages, ///< period owner number: written by a room. The owner has its last 8 bytes.
  accounts, ///< The same, written by an inbox.
  total,    ///< The sum of all days.
  day,      ///< The complement of the day, so the newest comes first.
};

key usage(shard_id shard, uint64_t tenant, usage_part part);
key usage_of_period(shard_id shard, uint64_t tenant, usage_part part, uint64_t period);
key usage_of_day(shard_id shard, uint64_t tenant, day_t day);
key usage_due(shard_id shard, uint64_t period, uint64_t tenant);

/// The usage_due() rows of the periods before `period`.
key_range usage_due(shard_id shard, uint64_t period);

/// The part in the key of a usage row, and its period or its day.
std::pair<usage_part, uint64_t> time_of_usage(std::string_view key);

/// The period in the key of a usage_due() row.
uint64_t period_of_usage_due(std::string_view key);

/// Deleting this row tells each replica's store that rows of the owner were erased, so that its
/// next purge rewrites their files. No such row exists.
key purge_mark(user_id owner);
key purge_mark(conversation_id owner);
bool is_purge_mark(std::string_view key) noexcept;

/// What a store notes for its next purge. DO NOT CHANGE: it is on disk.
enum class purge_reach : uint8_t { all = 'a', owner = 'o', shard = 's' };

key purge_note(purge_reach reach, user_id owner, uint64_t number);
key_range purge_notes();

/// Returns the ranges that may have what a note is about.
std::vector<key_range> ranges_of_purge_note(std::string_view key);

/// Who deletes a conversation: a backend deletes a room or a direct chat, or it goes with its
/// tenant.
enum class deletion : uint8_t { of_room, of_chat, of_tenant };

/// The rows that a deletion erases without looking at them (row_kinds::on_delete).
std::vector<key_range> rows_to_delete(conversation_id conversation, deletion which);
std::vector<key_range> rows_to_delete(user_id user);

/// The same for the closing of an account (row_kinds::on_erase).
std::vector<key_range> rows_to_erase(user_id user);

key job(user_id owner, uint8_t job_kind, uint64_t number);

/// The subject is the user, conversation or tenant whose erasure must delete the file's bytes. The
/// row expires some days after `until`.
key deleted_file(shard_id shard, user_id subject, user_id keeper, day_t until, file_id file);
key deleted_files_prefix(shard_id shard, user_id subject);
user_id keeper_of_deleted_file(std::string_view key);

key file_index(user_id user, file_id file);
key_range file_index(user_id user);
key involvement(conversation_id conversation, user_id user, seq_t seq);
key closed_chat(user_id user, conversation_id conversation);
key_range closed_chats(user_id user);
key kept_mute(user_id user, conversation_id conversation);

/// The conversation or the user that has a task.
using timer_owner = std::variant<conversation_id, user_id>;

key task(const timer_owner& owner, time_us at, uint64_t number);
key timer(const timer_owner& owner, time_us at);

/// The tasks of an owner, or the timers of a shard, from the time `from` on and before `to`.
key_range tasks(const timer_owner& owner, time_us from, time_us to);
key_range timers(shard_id shard, time_us from, time_us to);

/// The time in the key of a task or a timer, and the owner in that of a timer.
time_us time_of_timer(std::string_view key);
timer_owner owner_of_timer(std::string_view key);

key format();
key agreed_format();
key starts();
key identity();
key deployment();
key incarnation();

/// The time until which short tokens and tickets from before format 12 are accepted.
key old_tokens_until();

/// The mark that a restore has not ended, and the time of the cluster backup that it loaded.
key restoring();
key restored();

/// The restore_note of a node that was restored from a backup target.
key restore_note();

/// The last record of the store's log whose rows are in RocksDB, and the mark that all records
/// of that log begin with.
key log_position();
key log_mark();

/// The cluster map as this node knows it, and in the map's own group.
key known_map();
key cluster_map();

/// Raft's own rows for one group.
key hard_state(group_id group);
key log_entry(group_id group, uint64_t index);
key snapshot(group_id group);
key applied(group_id group);
key replacing(group_id group);

/// The group that a key of its data, or of its Raft, begins with.
group_id group_of(const key& x) noexcept;

/// Whether it is the key of an applied index or of a mark that rows are being
/// replaced: of no use without the rows, nor the rows without it.
bool tells_of_rows(const key& x) noexcept;

/// Whether it is the key of messages.
bool is_of_messages(const key& x) noexcept;

/// All that a group keeps but Raft's own rows.
key_range everything(group_id group);

/// All rows that begin with `prefix`.
key_range with_prefix(const key& prefix);

/// The entries of a view from the number `from` on, and the number in the key of one.
key_range list_view(user_id user, uint32_t view, uint64_t from = 0);
uint64_t number_of_list_entry(std::string_view key);

/// All views of a user's list, and all its totals.
key_range list_views(user_id user);
key_range list_totals(user_id user);

key_range mailboxes(user_id user);
key_range contacts(user_id user);
key_range contacts(shard_id shard);
key_range cursors(user_id user, device_id device);
key_range change_notes(user_id user, shard_id shard);
key_range online_sessions(user_id user);
key_range members(conversation_id conversation);
key_range messages(conversation_id conversation, seq_t from, seq_t to);
key_range client_ids(conversation_id conversation, user_id user);
key_range client_ids(conversation_id conversation, user_id user, device_id device);

/// The results of all sends of a conversation: those that are counted, and those with a name.
std::array<key_range, 2> results(conversation_id conversation);

key_range outbox(conversation_id conversation);
key_range outbox(shard_id shard);
key_range revised(conversation_id conversation, seq_t from, seq_t to);
key_range outsiders(conversation_id conversation);
key_range mentions(conversation_id conversation, user_id user, seq_t from, seq_t to);
key_range hidden(conversation_id conversation, user_id user, seq_t from, seq_t to);

/// The rows that have the bits from this seq on.
key_range gone_from(conversation_id conversation, seq_t from);

key_range reacted(conversation_id conversation, seq_t seq);
key_range reactors(conversation_id conversation, seq_t seq, user_id after);
key_range replies(conversation_id conversation, seq_t root, seq_t from, seq_t to);
key_range scheduled(conversation_id conversation, user_id user);
key_range scheduled(conversation_id conversation);
key_range alerted(user_id user);
key_range invitations(user_id user);
key_range unlisted(user_id user);
key_range namings(user_id user);
key_range cases(conversation_id conversation);
key_range cases(shard_id shard);
key_range evidence(shard_id shard);

/// The entries with an epoch above `after`, up to `last`.
key_range key_log(conversation_id conversation, uint64_t after, uint64_t last);

/// The rows of users of a shard who have a file.
key_range keepers(shard_id shard, file_id file);

/// Newest first, from before `before` on.
key_range room_log(conversation_id room, uint64_t before);
key_range postings(conversation_id conversation, uint64_t term, seq_t before);
key_range followed(conversation_id conversation, user_id user, seq_t before);

/// The files of users of a shard whose ids begin with this byte: all their rows come
/// in 256 such parts.
key_range kept_files(shard_id shard, uint8_t first);
key_range kept_files(shard_id shard);

key_range log_entries(group_id group, uint64_t from, uint64_t to);

/// All of a shard, in the order of ids, behind one of them.
key_range accounts(shard_id shard, user_id after);
key_range conversations(shard_id shard, conversation_id after);

/// The rooms of a shard that have the label, newest first, from behind that time and room on.
key_range active_rooms(shard_id shard, user_id label, time_us active, conversation_id after);
time_us time_of_active_room(std::string_view key);

/// The events that a conversation has written as rows, and their dead letters.
std::array<key_range, 2> own_events(conversation_id conversation);

/// Oldest first.
key_range notices(shard_id shard);

key_range replays(shard_id shard);
key_range webhook_places(shard_id shard);
key_range person_events(shard_id shard);
key_range person_events(user_id user);
key_range person_events(user_id user, webhook_id webhook);
key_range dead_letters(shard_id shard);

/// The entries from `first` to `last`, newest first.
key_range room_log(conversation_id room, uint64_t first, uint64_t last);

/// What the key of places, of an event about a person or of a dead letter names; 0 what it has not.
struct event_key {
  event_source source;
  webhook_id webhook;
  uint64_t number = 0;
};
event_key event_of(std::string_view key);

/// The message that a row is of, or that it says something about; nothing if it is
/// of no message.
struct place {
  conversation_id conversation;
  seq_t seq = 0;
};
std::optional<place> place_of(std::string_view key);

/// The day of a row that is only needed for some days.
std::optional<day_t> day_of(std::string_view key);

/// The ids at the end of a key: the conversation of a mailbox or cursor, the
/// user of a member.
conversation_id conversation_at_end(std::string_view key);
user_id user_at_end(std::string_view key);

/// The number at the end of a key: of the first message of a row, of what was
/// revised, mentions or is hidden; and the key of another message of
/// its conversation.
seq_t seq_at_end(std::string_view message_key);
key sibling(std::string_view message_key, seq_t seq);

} // namespace keys

} // namespace parley
