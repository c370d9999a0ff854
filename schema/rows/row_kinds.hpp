#pragma once

#include "schema/record.hpp"

#include <array>
#include <cstdint>
#include <string_view>

// The inventory of stored data: each kind of row of a shard, and what deletion, erasure, export,
// metering and backups do with it. schema/keys.hpp has the grammar of the keys. keys.cpp finds a
// kind's byte by its name, so a kind that is not in this table does not compile.

namespace parley::row_kinds {

/// Whose id follows the shard and the kind in the key.
enum class owner : uint8_t {
  user,
  conversation,
  either, ///< A user or a conversation.
  tenant,
  shard, ///< The key begins with nobody_in(), or with no id.
};

/// What the deletion of the owner does with the rows.
enum class on_delete : uint8_t {
  erase,        ///< The job's step erase_rows() deletes them.
  keep_in_chat, ///< Likewise, but a direct chat keeps them until its tenant is deleted.
  with_tenant,  ///< Only the deletion of the tenant does.
  own_step,     ///< Other rows depend on them, so a step that knows those deletes them.
  keep,         ///< They expire, are delivered, or outlive the owner on purpose.
};

/// What closing or erasing an account does with the user's data in the rows.
enum class on_erase : uint8_t {
  nothing,  ///< The rows have only ids and numbers, or belong to no user.
  erase,    ///< The job's step erase_rows() deletes them.
  own_step, ///< A step that knows them deletes them.
  redact,   ///< They stay without the user's name and content.
  retain,   ///< They stay for a time, and the receipt names them.
  keep,     ///< They stay until their own retention period ends.
};

enum class in_export : uint8_t {
  yes,
  no,      ///< They have no content of the user, or only copies and indexes of exported content.
  omitted, ///< They are secret, or tell who has reported or blocked the user.
};

enum class in_usage : uint8_t { no, stored_bytes, file_bytes };

/// Which outdated rows may stay in a piece of a cluster backup while deltas replace them.
enum class in_backup : uint8_t {
  exact,       ///< None.
  overwritten, ///< Each message changes such rows, and their numbers only count.
  deleted,     ///< Ordinary traffic also deletes them.
};

/// Which rows a purge rewrites for an owner that has a purge mark.
enum class in_purge : uint8_t {
  of_owner,
  of_shard,    ///< The key does not begin with the owner, so all of the shard.
  with_copies, ///< The owner's, and all of the shard if the mark is that of nobody.
};

/// When compactions drop a row by themselves.
enum class expires : uint8_t {
  never,
  with_last_seq,        ///< With the message whose seq ends the key.
  with_inverted_seq,    ///< Likewise, but the key has the seq's complement.
  with_seq_before_user, ///< Likewise, but a user's id follows the seq.
  after_day,            ///< Some days after the day that follows two ids.
  with_device,          ///< Some days after a temporary device, which follows two ids, was made.
};

using decoder = bool (*)(std::string_view);

template <class Record>
bool decodes(std::string_view value) {
  return record::decode<Record>(value).has_value();
}

bool decodes_frame(std::string_view value);
bool decodes_client_ids(std::string_view value);
bool decodes_event(std::string_view value);
bool decodes_places(std::string_view value);
bool decodes_settings(std::string_view value);
bool decodes_words(std::string_view value);
bool never_stored(std::string_view value);

/// The constructor has no defaults, so each entry must answer each question.
struct row_kind {
  consteval row_kind(char byte, std::string_view name, row_kinds::owner owner, decoder decode,
                     on_delete deletion, on_erase erasure, in_export exported, in_usage metered,
                     in_backup backup, in_purge purge, expires expiry,
                     std::string_view personal_data)
      : byte(byte), name(name), owner(owner), decode(decode), deletion(deletion), erasure(erasure),
        exported(exported), metered(metered), backup(backup), purge(purge), expiry(expiry),
        personal_data(personal_data) {}

  char byte; ///< DO NOT CHANGE: it is on disk.
  std::string_view name;
  row_kinds::owner owner;
  decoder decode;
  on_delete deletion;
  on_erase erasure;
  in_export exported;
  in_usage metered;
  in_backup backup;
  in_purge purge;
  expires expiry;
  std::string_view personal_data; ///< For docs/reference/personal-data.md. Empty: it has none.
};

/// Data beside the rows. The columns mean the same.
struct stored_bytes {
  std::string_view name;
  std::string_view path; ///< In the data directory.
  row_kinds::owner owner;
  on_delete deletion;
  on_erase erasure;
  in_export exported;
  in_usage metered;
  bool in_backups;
  std::string_view personal_data;
};

// clang-format off
/// In the order of the bytes.
inline constexpr auto table = std::to_array<row_kind>({
  {'!', "job", owner::either, decodes<record::job>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'#', "deleted_file", owner::either, decodes<record::kept_file>,
   on_delete::keep, on_erase::own_step, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::after_day,
   "the hash of a file that is no longer used, until its bytes are gone for certain"},
  {'$', "file_index", owner::user, decodes<record::kept_file>,
   on_delete::own_step, on_erase::own_step, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "the hashes and sizes of the user's files"},
  {'%', "involvement", owner::conversation, decodes<record::counter>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq, ""},
  {'&', "closed_chat", owner::user, decodes<record::counter>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'*', "audit_record", owner::shard, decodes<record::audit>,
   on_delete::keep, on_erase::keep, in_export::omitted, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "the audit trail: users' ids with the times of their logins and changes, and no names"},
  {'+', "kept_mute", owner::user, decodes<record::counter>,
   on_delete::erase, on_erase::erase, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "the user's mutes of direct chats that were deleted"},
  {'0', "erasure_receipt", owner::user, decodes<record::erasure>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'1', "picture", owner::conversation, decodes<record::picture>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::stored_bytes,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq,
   "the pictures of rooms and of link previews"},
  {'2', "active_room", owner::shard, decodes<record::counter>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::deleted, in_purge::of_shard, expires::never, ""},
  {'3', "scheduled", owner::conversation, decodes<record::scheduled>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::stored_bytes,
   in_backup::exact, in_purge::of_owner, expires::never, "scheduled messages"},
  {'4', "list_entry", owner::user, decodes<record::counter>,
   on_delete::erase, on_erase::erase, in_export::no, in_usage::no,
   in_backup::deleted, in_purge::of_owner, expires::never,
   "indexes of the user's conversations, contacts and notifications"},
  {'5', "list_totals", owner::user, decodes<record::list_totals>,
   on_delete::erase, on_erase::erase, in_export::no, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::never, "unread counts"},
  {'6', "uncounted", owner::conversation, decodes<record::counter>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq, ""},
  {'7', "usage", owner::tenant, decodes<record::usage>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'8', "usage_due", owner::shard, decodes<record::counter>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'9', "purge_mark", owner::either, never_stored,
   on_delete::keep, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'A', "vault", owner::user, decodes<record::vault>,
   on_delete::erase, on_erase::own_step, in_export::omitted, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "data that the user's devices have encrypted for each other"},
  {'B', "banned_file", owner::shard, decodes<record::counter>,
   on_delete::keep, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'C', "words", owner::tenant, decodes_words,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'D', "directory_entry", owner::shard, decodes<record::counter>,
   on_delete::own_step, on_erase::own_step, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::never,
   "hashes of the words of names and titles, for directories"},
  {'E', "evidence", owner::conversation, decodes<record::evidence>,
   on_delete::own_step, on_erase::retain, in_export::omitted, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "copies of reported messages, and of those before them"},
  {'F', "dead_letter", owner::either, decodes_event,
   on_delete::erase, on_erase::retain, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::never, "events that a webhook has refused"},
  {'G', "key_log_entry", owner::conversation, decodes<record::key_log_entry>,
   on_delete::keep_in_chat, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'H', "settings", owner::shard, decodes_settings,
   on_delete::keep, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'I', "tenant_entry", owner::tenant, decodes<record::counter>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::never, ""},
  {'J', "alerted", owner::user, decodes<record::alerted>,
   on_delete::erase, on_erase::own_step, in_export::no, in_usage::no,
   in_backup::deleted, in_purge::of_owner, expires::never,
   "which message each push notification shows"},
  {'K', "user_keys", owner::user, decodes<record::user_keys>,
   on_delete::erase, on_erase::own_step, in_export::omitted, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, "public keys"},
  {'L', "links", owner::conversation, decodes<record::links>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'M', "tenant", owner::tenant, decodes<record::tenant>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'N', "follower", owner::conversation, decodes<record::follower>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_inverted_seq,
   "the threads that the user follows"},
  {'O', "token_owner", owner::shard, decodes<record::token_claim>,
   on_delete::own_step, on_erase::own_step, in_export::omitted, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::never,
   "the device that has a push token, by the token's hash"},
  {'P', "reply", owner::conversation, decodes<record::counter>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq, ""},
  {'Q', "push_user", owner::user, decodes<record::push_user>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "quiet hours, and push tokens, which the export omits"},
  {'R', "replays", owner::shard, decodes<record::counter>,
   on_delete::keep, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'S', "id_secret", owner::shard, decodes<record::id_secret>,
   on_delete::keep, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'T', "timer", owner::shard, decodes<record::counter>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::deleted, in_purge::of_owner, expires::never, ""},
  {'U', "unlisted", owner::user, decodes<record::counter>,
   on_delete::erase, on_erase::erase, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "conversations outside the user's list that may name the user"},
  {'V', "person_event", owner::either, decodes_event,
   on_delete::with_tenant, on_erase::retain, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::never,
   "events that wait for a webhook or a feed"},
  {'W', "webhook_places", owner::conversation, decodes_places,
   on_delete::with_tenant, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::deleted, in_purge::of_owner, expires::never, ""},
  {'X', "reports_made", owner::user, decodes<record::reports_made>,
   on_delete::erase, on_erase::erase, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::with_copies, expires::never, "the reports that the user has made"},
  {'Y', "task", owner::either, decodes<record::task>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::deleted, in_purge::of_owner, expires::never, ""},
  {'Z', "gone", owner::conversation, decodes<record::counter>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::with_last_seq, ""},
  {'_', "catalog", owner::shard, decodes<record::counter>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::never, ""},
  {'a', "account", owner::user, decodes<record::account>,
   on_delete::own_step, on_erase::redact, in_export::yes, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::never,
   "the name, id, profile, data, settings and devices, and credentials, which the export omits"},
  {'b', "mailbox", owner::user, decodes<record::mailbox>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::no,
   in_backup::overwritten, in_purge::with_copies, expires::never,
   "the list of conversations, with read marks and settings"},
  {'c', "conversation", owner::conversation, decodes<record::conversation>,
   on_delete::own_step, on_erase::redact, in_export::yes, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::never,
   "titles, announcements, greetings and the creator's name"},
  {'d', "client_id", owner::conversation, decodes_client_ids,
   on_delete::erase, on_erase::redact, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_device,
   "digests of recent messages, to recognize retries"},
  {'e', "revised", owner::conversation, decodes<record::revised>,
   on_delete::erase, on_erase::redact, in_export::yes, in_usage::stored_bytes,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq,
   "the annotations and reaction counts of messages"},
  {'f', "invitation", owner::user, decodes<record::invitation>,
   on_delete::erase, on_erase::erase, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::with_copies, expires::never, "invitations"},
  {'g', "file_usage", owner::user, decodes<record::file_usage>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
  {'h', "hidden", owner::conversation, decodes<record::counter>,
   on_delete::erase, on_erase::nothing, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq, ""},
  {'i', "named_result", owner::conversation, decodes_client_ids,
   on_delete::erase, on_erase::redact, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::after_day,
   "digests of messages that have an idempotency key"},
  {'j', "posting", owner::conversation, decodes<record::counter>,
   on_delete::erase, on_erase::own_step, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_inverted_seq,
   "hashes of the words of messages, for search"},
  {'k', "contact", owner::user, decodes<record::contact>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::with_copies, expires::never,
   "contacts, requests, blocks and remarks"},
  {'l', "room_log_entry", owner::conversation, decodes_frame,
   on_delete::erase, on_erase::redact, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "the log of a room, with the reasons for bans"},
  {'m', "member", owner::conversation, decodes<record::member>,
   on_delete::keep_in_chat, on_erase::redact, in_export::yes, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::never,
   "memberships, with their data and receipts"},
  {'n', "notice", owner::shard, decodes<record::notification>,
   on_delete::own_step, on_erase::own_step, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_shard, expires::never,
   "notices of missed messages, with names and titles"},
  {'o', "outbox", owner::either, decodes<record::outbox>,
   on_delete::keep, on_erase::own_step, in_export::no, in_usage::no,
   in_backup::exact, in_purge::with_copies, expires::never,
   "changes that are on their way to another shard"},
  {'p', "change_note", owner::user, decodes<record::counter>,
   on_delete::own_step, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::deleted, in_purge::of_owner, expires::never, ""},
  {'q', "mention", owner::conversation, decodes<record::mention>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq, ""},
  {'r', "reacted", owner::conversation, decodes<record::reacted>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::with_seq_before_user, "reactions and votes"},
  {'s', "reclaimed", owner::conversation, decodes<record::counter>,
   on_delete::with_tenant, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::never, ""},
  {'t', "message", owner::conversation, decodes_frame,
   on_delete::own_step, on_erase::redact, in_export::yes, in_usage::stored_bytes,
   in_backup::exact, in_purge::of_owner, expires::with_last_seq, "messages, edits and events"},
  {'u', "online_session", owner::user, decodes<record::online_session>,
   on_delete::erase, on_erase::erase, in_export::yes, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::never,
   "the times at which devices were online"},
  {'v', "cursor", owner::user, decodes<record::cursor>,
   on_delete::erase, on_erase::own_step, in_export::no, in_usage::no,
   in_backup::overwritten, in_purge::of_owner, expires::never,
   "how far each device has received each conversation"},
  {'w', "outsider", owner::conversation, decodes<record::outsider>,
   on_delete::erase, on_erase::own_step, in_export::yes, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "requests to join, invitations and bans, with their reasons"},
  {'x', "case", owner::conversation, decodes<record::report_case>,
   on_delete::own_step, on_erase::retain, in_export::omitted, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never,
   "reports, with names and the room's title. The export has the user's own reports, and "
   "decisions against the user"},
  {'y', "kept_file", owner::shard, decodes<record::kept_file>,
   on_delete::own_step, on_erase::own_step, in_export::yes, in_usage::file_bytes,
   in_backup::exact, in_purge::of_shard, expires::never, "which user has which file"},
  {'z', "naming", owner::user, decodes<record::naming>,
   on_delete::erase, on_erase::nothing, in_export::no, in_usage::no,
   in_backup::exact, in_purge::of_owner, expires::never, ""},
});

inline constexpr auto beside_rows = std::to_array<stored_bytes>({
  {"file", "files/contents", owner::user,
   on_delete::own_step, on_erase::own_step, in_export::yes, in_usage::file_bytes, true,
   "uploaded files and avatars, also in a bucket"},
  {"upload", "files/uploads", owner::user,
   on_delete::own_step, on_erase::own_step, in_export::omitted, in_usage::no, false,
   "uploads that have not been finished"},
  {"damaged_file", "files/damaged", owner::user,
   on_delete::own_step, on_erase::own_step, in_export::no, in_usage::no, false,
   "copies of files that have failed their checksum"},
});
// clang-format on

/// The byte of a kind, which the compiler finds by its name.
struct kind {
  consteval kind(const char* name) : byte(find(name)) {} // NOLINT(google-explicit-constructor)

  /// Returns true if the key is that of a shard's row of this kind.
  constexpr bool has(std::string_view key) const noexcept {
    return key.size() >= 2 && key[1] == byte && static_cast<uint8_t>(key[0]) < shard_count;
  }

  char byte;

private:
  static consteval char find(std::string_view name) {
    for (auto& x : table)
      if (x.name == name)
        return x.byte;
    throw "row_kinds::table has no kind of this name";
  }
};

/// Returns null unless the key is that of a shard's row of a known kind.
const row_kind* kind_of(std::string_view key) noexcept;

} // namespace parley::row_kinds
