#pragma once

#include "schema/error.hpp"
#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/one_of.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// client.capnp as plain values, for code that must not see Cap'n Proto. Views
// point into the frame that was decoded, or into what the encoder was given.

namespace parley::wire {

/// The version that hello must name.
inline constexpr uint32_t protocol_version = 1;

struct cursor {
  conversation_id conversation;
  seq_t seq = 0;

  friend bool operator==(cursor, cursor) = default;
};

/// How a message notifies the devices of those who have not read it.
enum class alert : uint16_t { normal, none, ring };

/// Which messages of a conversation notify a user's devices.
enum class notify_level : uint16_t { all, mentions, none };

enum class push_provider : uint16_t { apns, fcm, web };

/// A small picture of a file, which is another file.
struct thumbnail {
  std::string_view type;
  uint64_t size = 0;
  std::string_view hash;
  std::string_view key{}; ///< Only inside a sealed body.

  bool empty() const noexcept {
    return type.empty() && size == 0 && hash.empty() && key.empty();
  }
};

/// A reference to a file: `hash` is its SHA-256.
struct file {
  std::string_view name;
  std::string_view type;
  uint64_t size = 0;
  std::string_view hash;
  uint32_t width = 0; ///< Of a picture, in pixels; 0: not known.
  uint32_t height = 0;
  std::string_view preview{}; ///< A tiny picture.
  std::string_view key{};     ///< Only inside a sealed body.
  wire::thumbnail thumbnail{};
  uint32_t duration_ms = 0; ///< Of a voice note or a film.
  std::string_view waveform{};
};

/// Degrees north and east.
struct location {
  double latitude = 0;
  double longitude = 0;
  std::string_view label;
};

/// What the node knows of an encrypted file.
struct sealed_file {
  std::string_view hash;
  uint64_t size = 0;
};

/// A content that only the members' devices can read.
struct sealed {
  uint64_t epoch = 0;
  std::string_view body;
  std::vector<sealed_file> files{};
};

/// The place of a mention in a text, in bytes. It covers the @ and the name.
struct mention_span {
  std::string_view user;
  uint32_t offset = 0;
  uint32_t length = 0;
};

/// The words of a message's push notification. Empty ones are the usual ones.
struct push_text {
  std::string_view title{};
  std::string_view text{};
  std::string_view sound{};

  bool empty() const noexcept {
    return title.empty() && text.empty() && sound.empty();
  }
};

/// The text of its message is the question.
struct poll {
  std::vector<std::string_view> options{};
  uint32_t votes = 0; ///< The options that each member may choose; 0: one.
  time_us ends = 0;   ///< 0: a request ends it.
};

/// What few contents have: another thing than a text or custom body, or something
/// around it.
struct content_extra {
  std::variant<std::monostate, wire::file, wire::location, wire::sealed> thing{};
  seq_t reply_to = 0;
  std::vector<std::string_view> mentions{}; ///< Names.
  std::string_view forwarded{};             ///< The sender's own name marks a forward.
  bool nested = false;                      ///< In another one, which nothing may be.
  bool interrupted = false; ///< A text that grew and was not finished. Only the node sets it.
  bool stopped = false;     ///< A reader interrupted it. This is neither stored nor sent.
  std::string_view data{};  ///< The app's JSON object.
  std::vector<wire::file> attachments{}; ///< Beside a text, which may then be empty.
  seq_t thread = 0;                      ///< The message in whose thread this one is a reply.
  bool mention_all = false;
  time_us expires = 0; ///< When the message disappears. Only the node sets it.
  wire::alert alert = alert::normal;
  std::vector<mention_span> mention_spans{}; ///< See schema/client/mentions.hpp.
  std::string_view summary{};                ///< The text for lists, quotes and notifications.
  push_text push{};
  std::shared_ptr<const wire::poll> poll{};
  bool also_in_room = false;

  /// Returns true if it has one of the fields that no edit changes.
  bool is_rich() const noexcept {
    return !attachments.empty() || thread != 0 || mention_all || expires != 0
           || alert != alert::normal;
  }

  /// Returns true if something stands around the text or the thing.
  bool is_composed() const noexcept {
    return reply_to != 0 || !mentions.empty() || !forwarded.empty() || !data.empty() || is_rich()
           || !mention_spans.empty() || has_additions();
  }

  /// Returns true if it needs the feature `additions`.
  bool has_additions() const noexcept {
    return !summary.empty() || !push.empty() || poll || also_in_room;
  }
};

/// A text if `kind` is empty, else a custom body; or what `extra` has. Most have
/// none, and stay small.
struct content {
  std::string_view kind;
  std::string_view body;
  std::shared_ptr<const content_extra> extra{};

  bool is_text() const noexcept {
    return kind.empty() && (!extra || extra->thing.index() == 0);
  }

  bool is_interrupted() const noexcept {
    return extra && extra->interrupted;
  }

  bool has_data() const noexcept {
    return extra && !extra->data.empty();
  }

  bool has_attachments() const noexcept {
    return extra && !extra->attachments.empty();
  }

  bool has_mention_spans() const noexcept {
    return extra && !extra->mention_spans.empty();
  }

  /// Returns null unless the content is one file without a text.
  const file* as_file() const noexcept {
    return extra ? std::get_if<file>(&extra->thing) : nullptr;
  }

  /// Returns the seq of the message in whose thread this is a reply, or 0.
  seq_t thread() const noexcept {
    return extra ? extra->thread : 0;
  }

  /// Returns the time from which clients must not show or keep it, or 0.
  time_us expires() const noexcept {
    return extra ? extra->expires : 0;
  }

  wire::alert alert() const noexcept {
    return extra ? extra->alert : alert::normal;
  }

  /// Returns a copy whose extra `change` has changed.
  template <class Change>
  content with(Change change) const {
    auto changed = extra ? *extra : content_extra{};
    change(changed);
    return {kind, body, std::make_shared<const content_extra>(std::move(changed))};
  }

  /// Returns null unless the text is the question of a poll.
  const poll* as_poll() const noexcept {
    return extra ? extra->poll.get() : nullptr;
  }

  /// Returns null for a plain content.
  const sealed* as_sealed() const noexcept {
    return extra ? std::get_if<sealed>(&extra->thing) : nullptr;
  }
};

enum class room_role : uint16_t { member, admin, owner };

enum class room_access : uint16_t { closed, open, by_request };

/// What the members of a room may read of the time in which they were not in it.
enum class history_access : uint16_t { joined, shared, all };

/// How long messages are kept; 0: for ever.
struct retention {
  uint64_t seconds = 0;
  uint64_t messages = 0;

  friend bool operator==(const retention&, const retention&) = default;
};

enum class event_kind : uint16_t {
  created,
  added,
  joined,
  left,
  removed,
  banned,
  unbanned,
  asked,
  refused,
  appointed,
  muted,
  quieted,
  unquieted,
  renamed,
  announced,
  access_changed,
  dissolved,
  keep_changed,
  offered,
  inviters_changed,
  slow_changed,
  newcomers_changed,
  invited,
  recalled,
  link_made,
  link_revoked,
  history_shared,
  past_shared,
  history_closed,
  managed,
  data_changed,
  tags_changed,
  directory_changed,
  sealed,
  sealable_changed,
  pinned,
  unpinned,
  mention_all_changed,
  disappearing_changed,
  members_changed,
  type_changed,
  picture_changed
};

/// The state of a poll.
struct tally {
  std::vector<uint64_t> counts{};
  uint32_t voters = 0;
  bool ended = false;
  std::vector<uint64_t> chosen{}; ///< The reader's options, or in an event the sender's.
  seq_t seq = 0;                  ///< The event that has led to this state.
};

/// Named data that a backend or the node has added to a message.
struct annotation {
  std::string_view name;
  std::string_view data; ///< A JSON object.
  seq_t seq = 0;         ///< The event that told of it.
  bool picture = false;
};

/// The name of the annotation that is a link preview.
inline constexpr std::string_view link_preview = "preview";

struct event {
  event_kind kind = event_kind::created;
  std::vector<std::string_view> members;
  std::string_view text{};
  time_us until = 0;
  room_role role = room_role::member;
  room_access access = room_access::closed;
  retention keep{};
  uint32_t seconds = 0;
  seq_t target = 0;              ///< The message that is pinned or unpinned.
  bool unlisted = false;         ///< In the room's log: the timeline does not name these members.
  std::string_view annotation{}; ///< The name of the annotation of `target` that has changed.
  std::shared_ptr<const wire::tally> tally{}; ///< The new state of the poll `target`.
};

enum class revision_kind : uint16_t { edit, recall, react, unreact };

/// A change of the message at `target`.
struct revision {
  seq_t target = 0;
  revision_kind kind = revision_kind::recall;
  wire::content content{};     ///< Of an edit.
  std::string_view reaction{}; ///< Of the other two.
  uint32_t count = 0;          ///< In records: of those who react so.
  seq_t message = 0;       ///< In records of the recall of a reaction: which message has lost it.
  seq_t thread = 0;        ///< In records of the recall of a reply: which thread has lost it.
  bool keeps_file = false; ///< In records of edits: the message's `file` becomes its attachment.
  bool drops_attachments = false; ///< In requests to edit: the list is empty on purpose.
};

struct reaction {
  std::string_view what;
  uint32_t count = 0;
  seq_t record = 0; ///< Of the latest one, by which an admin recalls it; 0: not known.
  bool own = false;
};

/// What a message that was changed has become.
struct revised {
  wire::content content;
  seq_t edited = 0; ///< Seq of the last edit, or 0.
  std::vector<reaction> reactions{};
  uint32_t replies = 0; ///< In its thread.
  seq_t last_reply = 0;
  std::vector<annotation> annotations{};
  std::shared_ptr<const wire::tally> tally{};
};

enum class tombstone_kind : uint16_t { recalled, hidden };

/// A message that is no more.
struct tombstone {
  tombstone_kind why = tombstone_kind::recalled;
  seq_t by = 0;         ///< Seq of the recall.
  bool expired = false; ///< It has disappeared at its time, and nobody has recalled it.
  uint32_t replies = 0; ///< In history: those of its thread.
  seq_t last_reply = 0;
};

/// A union member that this side does not know.
struct unknown {
  uint16_t which = 0;
};

using message_body = one_of<std::variant<content, event, revision, revised, tombstone, unknown>>;

struct message {
  conversation_id conversation;
  seq_t seq = 0;
  ordinal_t ordinal = 0;
  time_us time = 0;
  user_id sender;
  std::string_view sender_name;
  device_id device;
  uint64_t counter = 0;
  message_body body;
  uint32_t aside = 0; ///< The record is not shown. The last one that is lies so many seqs back.
  bool apart = false; ///< The record belongs only to a thread.
  bool keeps_unread = false; ///< Its sender had not seen all messages before it.
};

/// What is written in a live room is not stored.
enum class conversation_kind : uint16_t { direct, room, live };

struct conversation {
  conversation_id id;
  conversation_kind kind = conversation_kind::direct;
  std::string_view title;
  seq_t head = 0;
  seq_t read = 0;
  uint64_t unread = 0;
  seq_t first_seq = 0;
  seq_t last_seq = 0;
  std::string_view last;
  uint32_t mentions = 0;
  time_us active = 0; ///< When something happened in it last.
  bool pinned = false;
  time_us muted_until = 0;
  bool hidden = false;
  bool trimmed = false; ///< What lies before `first_seq` and did not come was let go.
  seq_t next = 0;       ///< Where the device that is told goes on.
  std::vector<std::string_view> tags{};
  std::string_view data{};
  std::string_view member_data{};
  bool sealed = false;
  seq_t unread_from = 0; ///< The user has marked it as unread from here on.
  notify_level notify = notify_level::all;
  bool revised = false; ///< Stored messages have changed since the cursor of the request.
  seq_t picture = 0;
  std::string_view preview{};
  std::vector<seq_t> revised_seqs{};
  seq_t kept_from = 0;
  bool skipped = false;
  time_us sort_time = 0;
  uint32_t thread_mentions = 0;
};

struct error {
  ec code = ec::none;
  std::string_view text;
  bool retryable = false;
  uint32_t retry_after_ms = 0;
  bool stopped = false;         ///< A reader has stopped the growing message.
  bool still_logged_in = false; ///< The token has ended, but the device was not logged out.
};

// -- client frames --------------------------------------------------------------

/// The extras of a page besides its rows: some of the two words below.
using extras = std::vector<std::string_view>;

inline constexpr std::string_view with_people = "people";
inline constexpr std::string_view with_data = "data";

inline bool has_extra(const extras& xs, std::string_view word) {
  return std::find(xs.begin(), xs.end(), word) != xs.end();
}

/// What a device is. Of `other` there may always be more than one online.
enum class device_kind : uint16_t { other, mobile, desktop, web, bot };

/// What people call them.
inline constexpr std::array<std::string_view, 5> device_kind_names{"other", "mobile", "desktop",
                                                                   "web", "bot"};

struct hello {
  uint32_t version = protocol_version;
  std::string_view agent;
  std::string_view user; ///< Who is going to log in; may be empty.
  std::vector<std::string_view> features{};
};

struct register_account {
  std::string_view name;
  std::string_view password;
};

/// With a token if `token` is not empty, else with a password.
struct login {
  std::string_view name;
  std::string_view password;
  std::string_view token;
  std::vector<cursor> resume{};
  device_kind kind = device_kind::other; ///< Or as it was.
  std::string_view label{};              ///< Empty: as it was.
  std::string_view jwt{};                ///< Instead of password and token.
  std::string_view device{};             ///< The program's word for a device that it makes.
  bool temporary = false;                ///< Is forgotten soon after it left.
  std::string_view incarnation{};        ///< That of `resume`; empty: the node's own.
  bool takes_ticket_key = false;         ///< The client derives no key for tickets from its token.
  std::string_view tenant{};             ///< The tenant in which a service of no tenant works.
  bool row_updates = false;
  uint32_t max_backlog = 0;
  bool compact = false;
  bool profiles = false;
};

/// For requests only.
struct quiet_login : login {};

/// The same, for one file.
struct ticket_login {
  std::string_view name;
  device_id device;
  cursor file;
  int64_t until = 0; ///< In seconds since 1970.
  std::string_view proof;
};

/// For API keys: this user asks from now on.
struct act_for {
  std::string_view name;
};

/// All accounts, or rooms, behind the one of this id.
struct list_accounts {
  user_id after;
  uint32_t limit = 0;
};

struct list_rooms {
  conversation_id after;
  uint32_t limit = 0;
};

struct close_account {
  std::string_view name; ///< Empty: one's own.
};

struct logout {};

struct change_password {
  std::string_view old_password;
  std::string_view new_password;
};

struct import_account {
  std::string_view name;
  bool temporary = false;
  std::string_view id{}; ///< The app's. If there is one, the node derives `name` from it.
};

/// To a conversation, or to a user if `user` is not empty.
struct send {
  conversation_id conversation;
  std::string_view user;
  uint64_t counter = 0;
  uint64_t previous = 0;
  wire::content content;
  seq_t unseen_from = 0; ///< Messages from here on stay unread; 0: none does.
};

struct ack {
  std::vector<cursor> cursors;
};

/// For services: to everybody.
struct broadcast {
  uint64_t counter = 0;
  uint64_t previous = 0;
  wire::content content;
};

/// For services: who was away when something was written for them.
struct read_notices {
  uint8_t shard = 0;
  uint32_t limit = 0;
  bool app_ids = false; ///< With the app's ids of users and keys of rooms.
};

/// What names a notice.
struct notice_place {
  time_us time = 0;
  user_id user;
  conversation_id conversation;
  seq_t seq = 0;
};

struct confirm_notices {
  std::vector<notice_place> notices; ///< All of one shard.
};

struct read {
  cursor to;
  bool compact = false; ///< The answer is `counts`.
};

enum class conversation_list : uint16_t { all, shown, hidden };

/// Behind the conversation `after`, and what the page before said of it; from the
/// first one on if there is none.
struct list_conversations {
  conversation_id after;
  uint32_t limit = 0;
  conversation_list which = conversation_list::all;
  time_us active = 0;
  bool pinned = false;
  extras with{};
  std::string_view tag{}; ///< Only rooms that have it.
  bool unread = false;    ///< Only conversations with unread messages.
  bool with_cursor = false;
  std::string_view changed_since{};
  std::vector<std::string_view> tags{}; ///< Only rooms that have all of them.
  std::string_view title{};             ///< Only conversations whose title has these words.
  bool current = false;                 ///< Without rooms that the user has left.
  bool previews = false;
  bool compact = false;      ///< Previews in the place of the last records.
  bool by_sort_time = false; ///< `active` above is then a sort time, too.

  /// Returns one of the tags that the rooms must have, or an empty text.
  std::string_view first_tag() const noexcept {
    return tag.empty() && !tags.empty() ? tags.front() : tag;
  }

  bool wants_cursor() const noexcept {
    return with_cursor || !changed_since.empty();
  }
};

enum class conversation_change : uint16_t { pin, mute, hide, mark_unread, notify };

/// Of such a mute nobody sees the end.
inline constexpr time_us for_ever = INT64_MAX;

/// Of what a conversation is to the user.
struct change_conversation {
  conversation_id id;
  conversation_change what = conversation_change::pin;
  bool yes = false;
  time_us until = 0; ///< Of mute.
  seq_t seq = 0;     ///< Of mark_unread; 0 lifts the mark.
  notify_level notify = notify_level::all;
};

enum class skipped_events : uint16_t { none, hidden, members, events };

struct read_history {
  conversation_id conversation;
  seq_t from = 0;
  seq_t to = 0;
  uint32_t limit = 0;
  bool back = false; ///< The last ones of these, not the first ones.
  time_us since = 0;
  time_us until = 0;   ///< 0: whenever.
  bool shared = false; ///< Also what the room shares with members who joined later.
  extras with{};
  seq_t thread = 0;    ///< Only the replies in the thread of this message.
  bool pinned = false; ///< Only pinned messages.
  bool folded = false;
  skipped_events skip = skipped_events::none;
};

struct create_room {
  uint64_t nonce = 0;
  std::string_view title;
  std::vector<std::string_view> members;
  bool open = false;
  room_access access = room_access::closed;
  bool live = false;
  bool managed = false; ///< It has no owner. Only API keys may ask for that.
  history_access history = history_access::joined;
  std::string_view key{}; ///< The app's. It names a managed room in the place of `nonce`.
  std::string_view data{};
  std::vector<std::string_view> tags{};
  std::string_view directory{};
  bool unless_blocked = false;
  bool sealable = false;
  bool sealed = false;
  std::string_view type{};

  /// Whether it has fields that only backends may give, besides `managed` and `key`.
  bool has_app_fields() const noexcept {
    return !data.empty() || !tags.empty() || !directory.empty() || unless_blocked || sealable
           || !type.empty();
  }

  room_access entrance() const noexcept {
    return open ? room_access::open : access;
  }
};

struct invite {
  conversation_id room;
  std::vector<std::string_view> members;
};

struct kick {
  conversation_id room;
  std::vector<std::string_view> members;
};

struct join {
  conversation_id room;
};

struct leave {
  conversation_id room;
};

enum class member_list : uint16_t { members, asking, banned, newest, invited };

struct list_members {
  conversation_id room;
  user_id after;
  uint32_t limit = 0;
  member_list which = member_list::members;
  extras with{};
  std::string_view prefix{};
};

/// Who has read a message.
struct list_readers {
  conversation_id conversation;
  seq_t seq = 0;
  user_id after{};
  uint32_t limit = 0;
};

enum class room_change : uint16_t {
  title,
  announcement,
  access,
  quiet,
  transfer,
  dissolve,
  keep,
  claim,
  inviters,
  slow,
  newcomers,
  history,
  managed,
  data,
  tags,
  directory,
  sealable,
  members_mention_all,
  type,
  picture
};

struct change_room {
  conversation_id room;
  room_change what = room_change::title;
  std::string_view text{}; ///< The value of a setting that is a text, a name, a patch or a picture.
  room_access access = room_access::closed;
  bool quiet = false;
  retention keep{};
  room_role inviters = room_role::member;
  uint32_t seconds = 0; ///< Of slow and newcomers.
  history_access history = history_access::joined;
  std::vector<std::string_view> tags{};
  bool sealable = false;
  bool members_mention_all = false;
  bool if_changed = false;
};

enum class member_change : uint16_t { ban, unban, role, mute, approve, refuse, data, app_role };

struct change_members {
  conversation_id room;
  std::vector<std::string_view> members;
  member_change what = member_change::ban;
  room_role role = room_role::member;
  time_us until = 0;       ///< Of mute.
  std::string_view data{}; ///< A merge patch.
  std::string_view app_role{};
};

struct ping {};
struct pong {};

struct revise {
  conversation_id conversation;
  uint64_t counter = 0;
  uint64_t previous = 0;
  wire::revision what;
  seq_t unseen_from = 0; ///< Messages from here on stay unread; 0: none does.
};

struct read_versions {
  conversation_id conversation;
  seq_t seq = 0;
};

struct hide {
  conversation_id conversation;
  std::vector<seq_t> seqs;
};

/// Somebody is writing: asked for, and pushed.
struct typing {
  conversation_id conversation;
  user_id user;            ///< Only in pushes.
  std::string_view name{}; ///< Only in pushes.
};

/// A piece of a file of the user's; without data it asks how far the file is.
struct put_file {
  std::string_view hash;
  uint64_t size = 0;
  uint64_t offset = 0;
  std::string_view data{};
  bool unnamed = false;     ///< Any 32 bytes stand for the hash, which is not known yet ...
  std::string_view found{}; ///< ... and comes with the last piece.
};

/// Asks for a piece of the file that a message names.
struct get_file {
  conversation_id conversation;
  seq_t seq = 0;
  uint64_t offset = 0;
  bool about = false; ///< Only what it is.
  uint32_t index = 0; ///< Which of the attachments.
  bool thumbnail = false;
  bool picture = false; ///< Asks for the picture of a link preview or of the room.
};

/// Makes the file that a message names one's own.
struct keep_file {
  conversation_id conversation;
  seq_t seq = 0;
  uint32_t index = 0; ///< Which of the attachments.
  bool thumbnail = false;
};

enum class contact_change : uint16_t {
  request,
  withdraw,
  accept,
  reject,
  remove,
  block,
  unblock,
  remark
};

/// To what is between the user and somebody else.
struct change_contact {
  std::string_view name;
  contact_change what = contact_change::request;
  std::string_view text{}; ///< A greeting, or a remark.
};

enum class contact_list : uint16_t { contacts, asking, asked, blocked };

struct list_contacts {
  user_id after;
  uint32_t limit = 0;
  contact_list which = contact_list::contacts;
};

/// Who may see how a user is.
enum class visibility : uint16_t { contacts, everyone, nobody };

enum class presence_change : uint16_t { active, away, visibility };

/// Whether somebody is at this device, or who may see how the user is.
struct set_presence {
  presence_change what = presence_change::active;
  wire::visibility visibility = wire::visibility::contacts;
};

enum class presence_wish : uint16_t { ask, watch, unwatch };

/// How users are, now or from now on.
struct ask_presence {
  std::vector<std::string_view> names;
  presence_wish wish = presence_wish::ask;
};

struct list_devices {};

/// Logs devices out for good.
struct revoke {
  std::vector<uint64_t> devices;
  bool others = false; ///< All but the one that asks.
};

/// How a user wants to be shown.
struct profile {
  std::string_view display_name;
  std::string_view avatar{}; ///< Where a picture is; may name a file (avatar.hpp).
};

struct set_profile {
  std::optional<std::string_view> display_name{};
  std::optional<std::string_view> avatar{};
};

struct ask_profile {
  std::string_view name; ///< Empty: oneself.
};

/// Asks for a piece of the file that a user's profile names.
struct get_avatar {
  std::string_view name;
  std::string_view hash; ///< So that pieces of two pictures never mix.
  uint64_t offset = 0;
};

struct read_online_times {
  std::string_view name{}; ///< Empty: oneself. Only services may ask for others.
  time_us since = 0;
  time_us until = 0; ///< Not included; 0: now.
};

/// The files that a message must have to be found.
enum class file_filter : uint16_t { none, any, pictures, others };

struct search {
  conversation_id conversation;
  std::string_view text;
  seq_t before = 0; ///< 0: from the head on.
  uint32_t limit = 0;
  extras with{};
  bool prefix = false; ///< The last word may be the beginning of one.
  std::string_view sender{};
  file_filter files = file_filter::none;
};

/// Whether the node knows a device's token.
struct prove {
  std::string_view name;
  uint64_t token = 0; ///< As token_name() says.
  std::string_view challenge;
};

/// Who may do something to a user.
enum class audience : uint16_t { everybody, contacts, nobody };

/// What a user lets others do and see.
struct privacy {
  audience write = audience::everybody; ///< Begin a direct chat.
  audience add = audience::everybody;   ///< To rooms; others invite.
  audience mention = audience::everybody;
  bool receipts = true; ///< Others see what the user read, and the user what they read.
  bool listed = false;  ///< In the public directory.

  friend bool operator==(const privacy&, const privacy&) = default;
};

enum class privacy_change : uint16_t { write, add, mention, receipts, listed };

struct set_privacy {
  privacy_change what = privacy_change::write;
  audience who = audience::everybody;
  bool receipts = true;
  bool listed = false;
};

struct ask_privacy {};

/// A ban with an end and a reason.
struct expel {
  conversation_id room;
  std::vector<std::string_view> members;
  time_us until = 0; ///< 0: for ever.
  std::string_view reason{};
  uint32_t wipe = 0; ///< What they wrote in the last so many seconds is recalled.
};

/// Joins by a link.
struct enter {
  conversation_id room;
  std::string_view code;
  bool look = false; ///< Only asks what the link leads to.
};

enum class link_change : uint16_t { list, make, revoke };

struct change_links {
  conversation_id room;
  link_change what = link_change::list;
  std::string_view code{}; ///< To make: limits::link_code_bytes random bytes.
  uint32_t seconds = 0;    ///< 0: limits::link_for.
  uint32_t uses = 0;       ///< 0: limits::link_uses.
  uint64_t id = 0;         ///< To revoke.
};

/// For admins: what was done to people in a room.
struct read_room_log {
  conversation_id room;
  uint64_t before = 0; ///< 0: from the last entry on.
  uint32_t limit = 0;
};

struct list_invitations {
  conversation_id after{};
  uint32_t limit = 0;
};

enum class report_reason : uint16_t { spam, abuse, threat, sexual, minor, illegal, other };

/// What people call them.
inline constexpr std::array<std::string_view, 7> report_reason_names{
  "spam", "abuse", "threat", "sexual", "minor", "illegal", "other"};

/// Opens the sealed record at `seq`, and no other.
struct message_secret {
  seq_t seq = 0;
  std::string_view secret;
};

/// Of messages; without any, of the conversation; without that, of the user.
struct report {
  conversation_id conversation{};
  std::vector<seq_t> seqs{};
  std::string_view user{};
  report_reason reason = report_reason::other;
  std::string_view text{};
  std::vector<message_secret> secrets{};
};

struct list_reports {};

enum class grow_step : uint16_t { piece, end, interrupt };

/// Writes a text in pieces. To a conversation, or to a user if `user` is not empty.
struct grow {
  conversation_id conversation;
  std::string_view user;
  uint64_t counter = 0; ///< Names the message: a random number.
  grow_step step = grow_step::piece;
  uint32_t offset = 0;     ///< Bytes that stand before a piece.
  wire::content content{}; ///< A piece, or at the end the whole message.
  bool stoppable = false;  ///< Readers may stop it.
};

/// Asks for the text so far of a growing message.
struct read_growing {
  conversation_id conversation;
  user_id sender;
  uint64_t counter = 0;
};

/// Asks what id:ID or key:KEY stands for.
struct resolve {
  std::string_view text;
};

struct get_room {
  conversation_id room;
};

/// Which fields of a put_user count.
struct user_changes {
  bool display_name = false;
  bool avatar = false;
  bool locked = false;
  bool confined = false;
  bool directory = false;
  bool rights = false;
  bool moderator = false;
  bool avatar_from_user = false;
};

struct put_user {
  std::string_view name;
  std::string_view id{}; ///< The app's. If there is one, the node derives `name` from it.
  profile shown{};
  bool locked = false;
  user_changes changes{};
  bool confined = false;
  std::string_view directory{};
  std::string_view data{};   ///< A merge patch.
  time_us locked_until = 0;  ///< The end of an operator's lock that is imported.
  std::string_view rights{}; ///< The name of a profile of rights.
  bool moderator = false;
  bool avatar_from_user = false;
  bool adopt = false;
};

struct issue_token {
  std::string_view name;
  std::string_view id{};     ///< As in put_user.
  uint32_t seconds = 0;      ///< 0: limits::short_token_for.
  std::string_view device{}; ///< The app's word for it; empty: it is temporary.
};

struct ask_people {
  std::vector<std::string_view> names;
  extras with{};
};

struct directory_search {
  std::string_view prefix;
  std::string_view directory{}; ///< Only services name one.
};

struct find_people : directory_search {};
struct find_rooms : directory_search {};

/// For services: whom a user has blocked.
struct list_blocks {
  std::string_view name;
  user_id after{};
  uint32_t limit = 0;
};

struct stop_growing : read_growing {};

/// Behind `usual` come the roles, in their order.
enum class imported_inviters : uint16_t { usual, member, admin, owner };

constexpr imported_inviters inviters_from(room_role x) noexcept {
  return static_cast<imported_inviters>(static_cast<uint16_t>(x) + 1);
}

/// `x` must not be `usual`.
constexpr room_role role_of(imported_inviters x) noexcept {
  return static_cast<room_role>(static_cast<uint16_t>(x) - 1);
}

/// The settings with which a conversation is imported or exported.
struct conversation_head {
  time_us time = 0;
  std::string_view title{};
  std::string_view announcement{};
  room_access access = room_access::closed;
  bool live = false;
  seq_t shared_from = 0;
  retention keep{};
  std::vector<std::string_view> tags{};
  std::string_view data{};
  std::string_view directory{};
  bool members_mention_all = false;
  uint32_t disappearing = 0;
  bool quiet = false;
  uint32_t slow = 0;
  uint32_t newcomers = 0;
  imported_inviters inviters = imported_inviters::usual;
  bool sealable = false;
  bool orphaned = false; ///< The owner has left, and the room is not managed.
  std::string_view type{};
  std::string_view picture{};
};

/// `last` is 0 while it lasts.
struct stay {
  seq_t first = 0;
  seq_t last = 0;
};

/// A current or past member, as imported or exported.
struct member_state {
  std::string_view user;
  room_role role = room_role::member;
  std::vector<stay> stays{}; ///< None: the member sees everything.
  seq_t unread_from = 0;     ///< 0: the member has read everything.
  std::vector<seq_t> hidden{};
  time_us muted_until = 0;
  std::string_view data{};
  uint32_t disappearing = 0;  ///< In a direct chat.
  bool unlisted = false;      ///< The user has seen nothing of the direct chat.
  bool removed = false;       ///< An admin has put this past member out.
  bool senior = false;        ///< The member was there before the owner left.
  time_us newcomer_since = 0; ///< 0: the member does not wait as a newcomer.
  std::string_view app_role{};
  bool outsider = false; ///< The member does not belong to the room's tenant.
};

struct imported_reaction {
  std::string_view user;
  std::string_view reaction;
};

struct imported_ballot {
  std::string_view user;
  std::vector<uint64_t> options{};
};

struct imported_message {
  std::string_view sender;
  time_us time = 0;
  wire::content content{};
  std::vector<imported_reaction> reactions{};
  bool pinned = false;
  bool edited = false;
  bool deleted = false; ///< It is only the root of a thread, and may lack its sender.
  std::vector<annotation> annotations{};
  std::vector<imported_ballot> ballots{};
  bool poll_ended = false;
  bool apart = false;
  std::string_view picture{}; ///< The picture of its link preview.
  uint32_t remind = 0;        ///< A reminder is due so many seconds after `time`.
  seq_t continues = 0;        ///< It has only further reactions and ballots for that message.
  bool keeps_unread = false;

  /// Returns how many seqs the message takes with its edit, its reactions and its ballots.
  seq_t seqs() const noexcept {
    return (continues == 0 ? 1 : 0) + (edited ? 1 : 0) + reactions.size() + ballots.size();
  }
};

struct imported_ban {
  std::string_view user;
  time_us until = 0;
  std::string_view reason{};
};

/// One of `room`, `key` and `users` names the conversation.
struct import_batch {
  conversation_id room{};
  std::string_view key{};
  std::vector<std::string_view> users{};
  uint64_t fingerprint = 0;
  std::shared_ptr<const conversation_head> head{};
  seq_t start = 0;
  std::vector<imported_message> messages{};
  std::vector<member_state> members{};
  std::vector<imported_ban> bans{};
  bool last = false;
  bool dissolved = false;
  std::vector<std::string_view> outsiders{}; ///< The users of no tenant among those it names.
  std::vector<imported_message> scheduled{}; ///< All of one sender. Each is due at its `time`.
};

struct export_page {
  conversation_id conversation;
  user_id after{};
  std::string_view timers{}; ///< Asks for this page of timers in place of members.
};

struct list_chats : list_rooms {};

/// Leases events of a feed from the node that leads `shard`.
struct pull {
  uint64_t feed = 0;
  uint8_t shard = 0;
  uint32_t wait_ms = 0;
  uint32_t lease = 0; ///< In seconds; 0: limits::feed_lease.
  uint32_t limit = 0; ///< 0: limits::feed_batches.
};

/// Confirms a batch, or keeps it for so many seconds from now.
struct settle {
  uint64_t feed = 0;
  std::string_view cursor{};
  uint32_t keep = 0;
};

/// Publishes the user's identity key and this device's key package.
struct set_keys {
  std::string_view identity;
  bool replace = false; ///< Replaces another identity, and deletes the other devices' packages.
  std::string_view key;
  std::string_view package;
};

struct ask_keys {
  std::vector<std::string_view> names;
  bool packages = false;
  conversation_id conversation{}; ///< Its members are no strangers to the user who asks.
};

/// The key of an epoch, encrypted to the history key of one user.
struct history_copy {
  user_id user;
  std::string_view copy;
};

/// Begins a new epoch: of a conversation, or of the chat with a user if `user` is not empty.
struct commit_keys {
  conversation_id conversation;
  std::string_view user;
  uint64_t base = 0; ///< `epoch` and `head` of the key log on which it builds.
  seq_t head = 0;
  std::string_view commit{};
  std::string_view welcome{};
  std::vector<history_copy> copies{};
  bool disappearing = false;  ///< The epoch is for messages that disappear.
  std::string_view readers{}; ///< Tells members for whom the copies were made.
};

struct read_key_log {
  conversation_id conversation;
  uint64_t after = 0; ///< An epoch.
  bool only_copies = false;
};

enum class vault_slot : uint16_t { marks, passkeys };

/// Reads a slot of the user's vault. With `encrypted`, it replaces the bytes of `version`.
struct use_vault {
  vault_slot slot = vault_slot::marks;
  uint64_t version = 0;
  std::string_view encrypted{};
};

/// Pins a message of a room, or unpins it.
struct pin_message {
  conversation_id room;
  seq_t seq = 0;
  bool pinned = false;
};

/// For a conversation, or for the chat with a user if `user` is not empty.
struct set_disappearing {
  conversation_id conversation;
  std::string_view user;
  uint32_t seconds = 0; ///< 0: messages stay.
};

struct list_reactions {
  conversation_id conversation;
  seq_t seq = 0;
  user_id after{};
  uint32_t limit = 0;
  bool votes = false; ///< Lists the votes in a poll instead.
};

struct list_threads {
  conversation_id conversation;
  seq_t before = 0; ///< 0: from the head on.
  uint32_t limit = 0;
  bool unread = false;
};

enum class thread_change : uint16_t { read, following };

struct change_thread {
  conversation_id conversation;
  seq_t root = 0;
  thread_change what = thread_change::read;
  seq_t read = 0;
  bool following = false;
};

/// A browser's push subscription. The keys are in base64 for URLs.
struct push_subscription {
  struct key_pair {
    std::string_view p256dh{};
    std::string_view auth{};
  };

  std::string_view endpoint{};
  key_pair keys{};
  double expiration_time = 0; ///< The node ignores it.

  bool empty() const noexcept {
    return endpoint.empty() && keys.p256dh.empty() && keys.auth.empty();
  }
};

/// The words that notifications show in place of a text. Empty ones are English.
struct push_words {
  std::string_view message{};
  std::string_view deleted{};
  std::string_view call{};
};

/// Has one of `token`, `fid` and `subscription`. Without an `app` it removes the device's tokens.
struct set_push {
  std::string_view app{};
  std::string_view token{};
  std::string_view fid{};
  push_subscription subscription{};
  bool voip = false;
  std::optional<bool> hide_text{};
  std::optional<bool> data_only{};
  std::optional<push_words> words{};
  std::optional<bool> thread_mentions{};
};

struct ask_push {};

/// The time of each day in which notifications make no sound. As a request it sets that.
struct quiet_hours {
  std::string_view from{}; ///< As in 22:00.
  std::string_view to{};
  std::string_view zone{}; ///< Of IANA.

  bool empty() const noexcept {
    return from.empty() && to.empty() && zone.empty();
  }
};

struct put_tenant {
  std::string_view tenant;
  std::optional<bool> suspended{};
  uint32_t delete_after_days = 0; ///< It is refused.
};

struct get_tenant {
  std::string_view tenant;
};

struct delete_tenant : get_tenant {};

/// All tenants behind the one whose rows this inbox owns.
struct list_tenants : list_accounts {};

/// Adds users of no tenant to a room of a tenant.
struct add_outsiders {
  conversation_id room;
  std::vector<std::string_view> outsiders;
};

struct typed_role {
  std::string_view name;
  std::vector<std::string_view> can{};
  uint32_t rank = 0; ///< 0: the usual one.
};

/// As a request it creates or replaces the type.
struct room_type {
  std::string_view type;
  std::vector<typed_role> roles{};
  bool hide_member_events = false;
  bool threads_apart = false;
  bool push_every_message = false;
  std::string_view watcher_role{};
  std::string_view preset{};
  std::vector<std::string_view> without{}; ///< The fields of the preset that are turned off.
};

struct delete_room_type {
  std::string_view type;
};

/// As a request it creates or replaces the profile.
struct rights_profile {
  std::string_view profile;
  std::vector<std::string_view> allow{};
  std::vector<std::string_view> deny{};
};

struct delete_profile {
  std::string_view profile;
};

struct ask_rights {};

struct roster_entry {
  std::string_view user;
  std::optional<room_role> role{};
  std::optional<std::string_view> app_role{};
};

/// Sets the members of a managed room, and the settings that it has.
struct set_roster {
  conversation_id room;
  std::optional<std::string_view> title{};
  std::vector<roster_entry> members{};
  std::optional<std::string_view> type{};
  std::optional<room_access> access{};
  std::optional<std::vector<std::string_view>> tags{};
  std::optional<std::string_view> data{};
  std::optional<std::string_view> directory{};
  bool add_only = false;
};

enum class word_action : uint16_t { refuse, mask, flag };

inline constexpr uint8_t word_actions = 3;

/// An entry of a word list with one of these is a row of a table, several entries, or has a
/// comment.
inline constexpr auto column_separators =
  std::to_array<std::string_view>({",", ";", "\t", "|", " #", "\uff0c", "\u3001"});

struct ask_words {
  word_action action = word_action::refuse;
  std::string_view type{}; ///< Empty: the list is the tenant's.
};

struct put_words : ask_words {
  std::string_view lines{};
};

struct find_cases {
  std::string_view page{}; ///< The conversation and the seq of the last case that was read.
  uint32_t limit = 0;
  bool decided = false; ///< Also those.
  extras with{};
};

struct get_case {
  conversation_id conversation;
  seq_t seq = 0;
  extras with{};
};

enum class case_decision : uint16_t { open, dismissed, erased, locked };

struct judge_case {
  conversation_id conversation;
  seq_t seq = 0;
  case_decision decision = case_decision::dismissed;
  uint64_t version = 0; ///< 0: whichever, if the case is open.
  std::string_view tell{};
};

/// Without `data` it removes the annotation.
struct annotate {
  conversation_id conversation;
  seq_t seq = 0;
  std::string_view name;
  std::string_view data{};
  std::string_view picture{}; ///< Only a link preview has one.
};

/// Replaces the user's vote in a poll.
struct vote {
  conversation_id conversation;
  seq_t seq = 0;
  std::vector<uint64_t> options{};
};

struct end_poll {
  conversation_id conversation;
  seq_t seq = 0;
};

struct send_signal {
  conversation_id conversation;
  std::string_view kind;
  std::string_view data{};
};

/// For a conversation, or for the chat with a user if `user` is not empty.
struct schedule {
  conversation_id conversation;
  std::string_view user{};
  uint64_t counter = 0;
  time_us at = 0;
  wire::content content{};
};

struct unschedule {
  conversation_id conversation;
  uint64_t id = 0;
};

struct list_scheduled {
  conversation_id conversation{}; ///< None: all of the user's.
  std::string_view page{};
};

struct remind {
  conversation_id conversation;
  seq_t seq = 0;
  uint32_t seconds = 0; ///< After the time of the message; 0 cancels the reminder.
};

struct list_files {
  conversation_id conversation;
  seq_t before = 0; ///< 0: from the head on.
  uint32_t limit = 0;
  extras with{};
  std::string_view sender{};
  file_filter files = file_filter::none; ///< Here `none` stands for `any`.
};

struct search_all {
  std::string_view text{};
  bool prefix = false;
  std::string_view sender{};
  file_filter files = file_filter::none;
  std::string_view page{};
  uint32_t limit = 0;
  extras with{};
};

struct unread_threads {
  std::string_view page{};
};

struct read_all {};

struct query_rooms {
  std::vector<std::string_view> tags{};
  std::string_view type{};
  std::string_view name{}; ///< The name of a member.
  std::string_view page{};
  uint32_t limit = 0;
};

struct ask_delivery {
  conversation_id conversation;
  seq_t seq = 0;
  std::string_view name{};
};

struct delete_conversation {
  conversation_id conversation;
  uint64_t counter = 0;
};

struct export_user {
  std::string_view name;
  std::string_view page{};
  std::string_view file{}; ///< A SHA-256: asks for a piece of that file, and not for a page.
  uint64_t offset = 0;
};

struct erase_account {
  std::string_view name;
};

struct get_erasure : erase_account {};

struct get_user_deletion : erase_account {};

struct erase_conversation : delete_conversation {};

struct get_conversation_deletion {
  conversation_id conversation;
};

struct erase_tenant : get_tenant {};

struct get_tenant_deletion : get_tenant {};

struct delete_case {
  conversation_id conversation;
  seq_t seq = 0;
};

struct schedule_tenant_deletion {
  std::string_view tenant;
  uint32_t after_days = 0;
};

struct cancel_tenant_deletion : get_tenant {};

struct deactivate_user {
  std::string_view name;
  bool log_out = false;
};

struct reactivate_user {
  std::string_view name;
};

struct list_audit_records {
  std::string_view tenant{}; ///< Empty: that of the request, or else all.
  time_us since = 0;
  time_us until = 0; ///< 0: there is no end.
  std::string_view page{};
  uint32_t limit = 0;
  std::string_view user{};
};

struct get_usage {
  std::string_view tenant;
  std::string_view month{}; ///< YYYY-MM; empty: the current one.
};

/// The limits of a tenant. 0 means no limit.
struct quotas {
  uint64_t users = 0;
  uint64_t file_bytes = 0;
  uint32_t messages_per_minute = 0;
};

struct put_quotas {
  std::string_view tenant;
  std::optional<uint64_t> users{};
  std::optional<uint64_t> file_bytes{};
  std::optional<uint32_t> messages_per_minute{};
};

struct watch {
  conversation_id conversation;
};

struct unwatch : watch {};

struct browse_rooms {
  std::string_view directory{};
  std::string_view page{};
  uint32_t limit = 0;
};

struct issue_viewer_token {
  std::vector<conversation_id> rooms;
  uint32_t seconds = 0; ///< 0: limits::short_token_for.
};

struct clear_live {
  conversation_id room;
  std::vector<std::string_view> members;
  time_us time = 0; ///< Of one message; 0: all.
};

/// DO NOT RENUMBER: it is on disk. Release 0.6.0 stored its `open` as 0.
enum class registration : uint16_t { local, closed, open };

/// As a request it replaces the settings.
struct app_settings {
  wire::registration registration = wire::registration::local;
  std::string_view directory{};
  std::string_view room_type{};
  visibility presence = visibility::contacts;
  bool search = false;
};

struct put_settings {
  std::optional<wire::registration> registration{};
  std::optional<std::string_view> directory{};
  std::optional<std::string_view> room_type{};
  std::optional<visibility> presence{};
  std::optional<bool> search{};
};

struct ask_settings {};

struct ask_app_words {
  word_action action = word_action::refuse;
};

struct put_app_words {
  word_action action = word_action::refuse;
  std::string_view lines{};
};

using client_body = one_of<std::variant<
  unknown, hello, register_account, login, logout, change_password, import_account, send, ack, read,
  list_conversations, read_history, create_room, invite, kick, join, leave, list_members, ping,
  pong, revise, read_versions, hide, typing, change_room, change_members, put_file, get_file,
  keep_file, change_contact, list_contacts, set_presence, ask_presence, change_conversation,
  list_readers, list_devices, revoke, set_profile, ask_profile, read_online_times, search,
  broadcast, read_notices, confirm_notices, prove, quiet_login, ticket_login, act_for,
  list_accounts, list_rooms, close_account, get_avatar, set_privacy, ask_privacy, expel, enter,
  change_links, read_room_log, list_invitations, report, list_reports, grow, read_growing, resolve,
  get_room, put_user, issue_token, ask_people, find_people, find_rooms, list_blocks, stop_growing,
  import_batch, export_page, list_chats, pull, settle, set_keys, ask_keys, commit_keys,
  read_key_log, pin_message, set_disappearing, list_reactions, list_threads, change_thread,
  set_push, ask_push, quiet_hours, use_vault, put_tenant, get_tenant, delete_tenant, list_tenants,
  add_outsiders, room_type, delete_room_type, rights_profile, delete_profile, ask_rights,
  set_roster, put_words, ask_words, find_cases, get_case, judge_case, annotate, vote, end_poll,
  send_signal, schedule, unschedule, list_scheduled, remind, list_files, search_all, unread_threads,
  read_all, query_rooms, ask_delivery, delete_conversation, export_user, erase_account, get_erasure,
  get_usage, put_quotas, get_user_deletion, erase_conversation, get_conversation_deletion,
  erase_tenant, get_tenant_deletion, delete_case, schedule_tenant_deletion, cancel_tenant_deletion,
  deactivate_user, reactivate_user, list_audit_records, watch, unwatch, browse_rooms,
  issue_viewer_token, clear_live, put_settings, ask_settings, put_app_words, ask_app_words>>;

struct client_frame {
  uint64_t request = 0;
  client_body body;
};

// -- server frames ----------------------------------------------------------------

struct sent {
  conversation_id conversation;
  seq_t seq = 0;
  time_us time = 0;
  bool repeated = false;  ///< It had been stored before.
  time_us expires = 0;    ///< When the message disappears; 0 also in a repeated answer.
  bool rewritten = false; ///< The stored text is not the one that was sent.
};

struct done {};

struct welcome {
  uint32_t version = protocol_version;
  std::string_view agent;
  uint32_t max_frame_bytes = 0;
  uint32_t max_text_bytes = 0;
  uint32_t credit_sends = 0;
  uint32_t credit_bytes = 0;
  uint32_t ping_seconds = 0;
  std::vector<std::string_view> nodes; ///< Other nodes for clients, best first: HOST:PORT.
  std::string_view home;               ///< Among them, where the user belongs; empty: here.
  std::vector<std::string_view> features{};
  std::string_view deployment{};  ///< The node, or its cluster, whatever the address.
  std::string_view incarnation{}; ///< It changes with each restore.
};

/// A node that names this one takes revise, contents with an extra, and changes of
/// rooms beyond their members.
inline constexpr std::string_view feature_revisions = "revisions";

/// A node that names this one stores files, and refuses to send references to what
/// the sender has not got.
inline constexpr std::string_view feature_files = "files";

/// A node that names this one takes changes of contacts.
inline constexpr std::string_view feature_contacts = "contacts";

/// A node that names this one tells who is online.
inline constexpr std::string_view feature_presence = "presence";

/// A node that names this one reads history back and by time.
inline constexpr std::string_view feature_history = "history";

/// A node that names this one shows conversations as a person wants to see them, and
/// takes changes of what they are to the user.
inline constexpr std::string_view feature_list = "list";

/// A node that names this one lists and revokes devices, keeps profiles, and tells when
/// users were online.
inline constexpr std::string_view feature_devices = "devices";

/// A node that names this one searches conversations.
inline constexpr std::string_view feature_search = "search";

/// A node that names this one lets messages go when they are too old.
inline constexpr std::string_view feature_retention = "retention";

/// A node that names this one takes broadcasts.
inline constexpr std::string_view feature_broadcasts = "broadcasts";

/// A node that names this one has a feed of who was away.
inline constexpr std::string_view feature_notices = "notices";

/// A node that names this one makes live rooms.
inline constexpr std::string_view feature_live_rooms = "live-rooms";

/// A node that names this one has settings for privacy, links and logs of rooms, and reports.
inline constexpr std::string_view feature_safety = "safety";

/// A node that names this one takes messages that grow.
inline constexpr std::string_view feature_growing = "growing";

/// A node that names this one has what docs/build/apps.md describes.
inline constexpr std::string_view feature_apps = "apps";

/// A node that names this one keeps keys and key logs, and takes sealed content.
inline constexpr std::string_view feature_sealed = "sealed";

/// A node that names this one also lets users seal conversations that are not sealed yet.
inline constexpr std::string_view feature_sealing = "sealing";

/// A node that names this one has the features that docs/build/protocol.md lists for it.
inline constexpr std::string_view feature_rich = "rich";

/// A node that names this one takes push tokens, if its operator has added an app.
inline constexpr std::string_view feature_push = "push";

/// A node that names this one keeps the places of mentions in texts.
inline constexpr std::string_view feature_mention_spans = "mention_spans";

/// A node that names this one keeps history keys and vaults, and notices when a member's keys
/// change.
inline constexpr std::string_view feature_readers = "readers";

/// A node that names this one has tenants, room types, profiles of rights and word lists.
inline constexpr std::string_view feature_policy = "policy";

/// A node that names this one tells what has changed in a conversation list since a cursor.
inline constexpr std::string_view feature_changes = "changes";

/// A node that names this one has the features that docs/build/protocol.md lists for it.
inline constexpr std::string_view feature_additions = "additions";

/// Previews, row updates, `unseen_from`, folded history and `max_backlog`.
inline constexpr std::string_view feature_exact_list = "exact_list";

/// Deleting conversations, exporting and erasing users, and the usage and quotas of tenants.
inline constexpr std::string_view feature_lifecycle = "lifecycle";

/// Read marks and rows in fewer bytes, and profiles that follow messages. It needs no disk format:
/// a leader of release 0.5.0 ignores its fields, and gives the long answers.
inline constexpr std::string_view feature_compact = "compact";

/// Receipts of deletions, erasing conversations and tenants, and deleting cases.
inline constexpr std::string_view feature_erasure = "erasure";

/// The audit trail, deactivated users, and the requests that schedule a tenant's deletion.
inline constexpr std::string_view feature_audit = "audit";
inline constexpr std::string_view feature_channels = "channels";

/// App-wide settings and word lists, presets of room types, and room keys for users.
inline constexpr std::string_view feature_settings = "settings";

/// Writes keep the fields that they omit, tokens end with their API keys, and accounts are adopted.
inline constexpr std::string_view feature_safe_defaults = "safe_defaults";

struct session {
  user_id user;
  device_id device;
  std::string_view token;
  time_us time = 0;
  std::string_view ticket_key{};
  std::string_view name{}; ///< Comes with `token`.
  time_us account_created = 0;
  time_us device_created = 0;
};

struct account {
  user_id user;
  std::string_view name;
  bool service = false;
  time_us created = 0;
  time_us last_seen = 0;
  bool locked = false;
  std::string_view id{}; ///< The app's.
  bool confined = false;
  std::string_view directory{};
  time_us locked_until = 0; ///< The end of an operator's lock; 0: there is none.
  bool locked_by_app = false;
  std::string_view tenant{};
  std::string_view rights{};
  bool deactivated = false;
  bool moderator = false;
  bool self_registered = false;
};

/// An account, as the backend that manages it sees it.
struct app_user {
  std::string_view name;
  std::string_view id{}; ///< The app's.
  profile shown{};
  bool locked = false;   ///< By anybody.
  bool repeated = false; ///< The account existed before.
  bool confined = false;
  std::string_view directory{};
  std::string_view data{};
  std::string_view tenant{};
  std::string_view rights{};
  time_us locked_until = 0; ///< By an operator or a moderator.
  bool locked_by_app = false;
  uint64_t max_users = 0; ///< The quota of the tenant.
  bool deactivated = false;
  bool moderator = false;
  bool self_registered = false;
};

/// One of the two is set.
struct resolved {
  std::string_view name{};
  conversation_id room{};
};

/// There may be more though it is empty: behind `next`, unless that is nobody.
struct accounts_page {
  std::vector<account> accounts;
  user_id next;
};

struct room {
  conversation_id id;
  std::string_view title;
  time_us created = 0;
  room_access access = room_access::closed;
  bool live = false;
  bool dissolved = false;
  bool managed = false;
  history_access history = history_access::joined;
  std::string_view key{}; ///< The app's. Only services get it.
  std::vector<std::string_view> tags{};
  std::string_view directory{};
  std::string_view data{};
  bool sealed = false;
  bool sealable = false;
  std::string_view tenant{}; ///< Only services get it.
  std::string_view type{};
  std::vector<std::string_view> can{};
  std::string_view announcement{}; ///< Only for a member who gets no page of members.
  seq_t picture = 0;
  time_us active = 0;
  bool threads_apart = false;
  std::vector<std::string_view> limited{};
  uint32_t members = 0;
  bool watchable = false;
  uint32_t viewers = 0;
  time_us sort_time = 0;
};

struct rooms_page {
  std::vector<room> rooms;
  conversation_id next;
  bool incomplete = false; ///< A search may have further hits.
};

struct device {
  device_id id;
  device_kind kind = device_kind::other;
  std::string_view label{};
  time_us created = 0;   ///< 0: not known.
  time_us last_used = 0; ///< To some minutes.
  time_us expires = 0;   ///< Of its token, if it is not used before; 0: never.
  bool online = false;
  bool current = false;
  std::string_view address{}; ///< Of its last login; empty: not known.
  bool has_keys = false;
};

struct devices {
  std::vector<device> all; ///< Used last first.
};

/// Another device of the user logged in for the first time.
struct device_added {
  device what;
};

struct user_profile {
  user_id user;
  std::string_view name;
  profile shown{};
  bool service = false;
  std::string_view id{}; ///< The app's. Only services get it.
  std::string_view data{};
  std::vector<std::string_view> can{}; ///< Only in one's own.
  bool avatar_trusted = false;
};

struct profiles {
  std::vector<user_profile> people;
  bool incomplete = false;       ///< A search may have further hits.
  std::vector<user_id> closed{}; ///< Only in a push.
};

struct found {
  conversation_id conversation;
  std::vector<std::string_view> records; ///< Newest first.
  seq_t next = 0;                        ///< `before` of the next request; 0: that was all.
  std::vector<user_profile> people{};
};

/// A user was away when this was written.
struct notice {
  notice_place at; ///< With the time of the message.
  std::string_view name;
  conversation_kind kind = conversation_kind::direct;
  std::string_view title{};
  std::string_view sender{};
  uint64_t unread = 0;
  uint32_t mentions = 0;
  bool mentioned = false;
  std::string_view user_app_id{};
  std::string_view sender_app_id{};
  std::string_view room_key{};
};

struct notices_page {
  std::vector<notice> notices; ///< Oldest first.
};

/// One device was online from `start` to `end`.
struct online_session {
  device_id device;
  time_us start = 0;
  time_us end = 0;
  bool online = false; ///< It lasts still: the end is now.
};

/// A day of UTC.
struct online_day {
  time_us start = 0;
  uint32_t seconds = 0; ///< In which at least one device was online.
};

struct online_times {
  std::vector<online_session> sessions; ///< Oldest first.
  std::vector<online_day> days;         ///< Oldest first, without empty ones.
};

/// Unread and mentions are those of all that are shown.
struct conversations_page {
  std::vector<conversation> conversations;
  bool more = false;
  uint32_t total = 0;
  uint64_t unread = 0; ///< Where the user is not muted.
  uint64_t muted_unread = 0;
  uint32_t mentions = 0;
  std::vector<user_profile> people{};
  uint32_t badge = 0; ///< It is counted while the user has a push token.
  std::string_view cursor{};
  std::vector<conversation_id> removed{};
  bool more_changes = false;
  bool too_old = false;
  bool partial = false;
  uint32_t thread_mentions = 0;
  bool by_sort_time = false;
};

struct history_page {
  conversation_id conversation;
  seq_t head = 0;
  std::vector<std::string_view> records;
  bool more = false;
  seq_t first = 0; ///< What is older was let go; 0: nothing was.
  std::vector<user_profile> people{};
};

struct change {
  conversation_id room;
  seq_t seq = 0;
  bool pending = false;
  bool asked = false;
  bool repeated = false; ///< The room was there.
};

struct member {
  user_id user;
  std::string_view name;
  bool owner = false;
  seq_t delivered = 0;
  seq_t read = 0;
  room_role role = room_role::member;
  time_us muted_until = 0;
  time_us since = 0; ///< When the user came, asked, or was banned or invited.
  time_us until = 0; ///< Of a ban or an invitation.
  std::string_view reason{};
  std::string_view data{};
  std::string_view app_role{};
  bool outsider = false; ///< The member does not belong to the room's tenant.
};

struct members_page {
  std::vector<member> members;
  uint32_t total = 0;
  bool more = false;
  room_access access = room_access::closed;
  bool quiet = false;
  std::string_view announcement{};
  retention keep{};
  std::string_view creator{};
  std::string_view offered_to{}; ///< Who may claim the room.
  room_role inviters = room_role::member;
  uint32_t slow = 0; ///< Both in seconds.
  uint32_t newcomers = 0;
  history_access history = history_access::joined;
  bool managed = false;
  std::vector<user_profile> people{};
  bool sealed = false;
  bool sealable = false;
  bool members_mention_all = false;
  uint32_t disappearing = 0; ///< Seconds after which new messages of the user disappear.
  std::string_view type{};
  std::vector<std::string_view> can{};
};

struct receipt {
  conversation_id conversation;
  user_id user;
  seq_t delivered = 0;
  seq_t read = 0;
};

struct reader {
  user_id user;
  std::string_view name;
};

/// Of the members who can see a message, but for its sender.
struct readers_page {
  conversation_id conversation;
  seq_t seq = 0;
  uint32_t members = 0;
  uint32_t delivered = 0; ///< How many have it.
  uint32_t read = 0;
  std::vector<reader> readers{};
  bool more = false;
};

struct closing {
  wire::error why;
  std::vector<std::string_view> elsewhere; ///< As welcome::nodes.
};

/// The message as it was sent, then its edits.
struct versions_page {
  conversation_id conversation;
  seq_t seq = 0;
  std::vector<std::string_view> records;
};

struct hidden {
  conversation_id conversation;
  std::vector<seq_t> seqs;
};

/// What somebody wrote in a live room: without a seq, and nothing is stored of it.
struct live_message {
  message what;
};

/// What a device was not shown of a live room since it was shown something.
struct dropped {
  conversation_id conversation;
  uint64_t count = 0;
};

/// How far a file has come.
struct file_state {
  uint64_t held = 0;
  bool stored = false;
};

struct file_piece {
  uint64_t size = 0; ///< Of the file.
  uint64_t offset = 0;
  std::string_view data;
  wire::file about{}; ///< If that was asked for.
};

enum class contact_state : uint16_t { none, asking, asked, contact };

/// What is between the user and somebody else.
struct contact {
  user_id user;
  std::string_view name;
  contact_state state = contact_state::none;
  time_us since = 0;
  std::string_view greeting{};
  std::string_view remark{};
  bool blocked = false;
};

struct contacts_page {
  std::vector<contact> contacts;
  bool more = false;
  uint32_t total = 0;
};

enum class presence_state : uint16_t { offline, away, online };

/// How a user is, as far as that may be seen.
struct presence {
  user_id user;
  std::string_view name;
  presence_state state = presence_state::offline;
  time_us last_seen = 0; ///< Of who is offline; 0: not known, or not to be seen.
  bool too_many_watchers = false;
};

struct presences {
  std::vector<wire::presence> found;                        ///< As they were asked for.
  wire::visibility visibility = wire::visibility::contacts; ///< Who may see the user who asked.
};

/// Nobody is online until it is said again; this connection is not away, and watches
/// nobody.
struct presence_forgotten {};

/// What only somebody who knows the token's hash can say to the challenge.
struct proof {
  std::string_view bytes;
};

struct invitation {
  conversation_id room;
  std::string_view title{};
  std::string_view by{};
  time_us until = 0; ///< 0: it is over.
  uint32_t members = 0;
};

struct invitations_page {
  std::vector<invitation> invitations;
  bool more = false;
};

struct link {
  uint64_t id = 0;
  std::string_view by;
  time_us created = 0;
  time_us until = 0;
  uint32_t uses = 0;       ///< That are left.
  std::string_view code{}; ///< Only in the answer to the request that made it.
};

struct links {
  conversation_id room;
  std::vector<link> all{};
};

struct room_log_page {
  conversation_id room;
  std::vector<std::string_view> records{}; ///< Events, newest first.
  uint64_t next = 0;                       ///< `before` of the next request; 0: that was all.
};

/// A new entry in the log of a room.
struct logged {
  message what;
};

struct report_made {
  time_us time = 0;
  conversation_id conversation;
  seq_t seq = 0;
  std::string_view user{};
  report_reason reason = report_reason::other;
};

struct reports {
  std::vector<report_made> all; ///< Oldest first.
};

/// How much of a growing message the room has.
struct grown {
  uint32_t held = 0; ///< Bytes.
};

/// A part of a growing message. The stored message has the same sender and counter.
struct piece {
  conversation_id conversation;
  user_id sender;
  std::string_view sender_name;
  uint64_t counter = 0;
  uint32_t offset = 0;     ///< Bytes that stand before it.
  std::string_view text{}; ///< Empty: the message still grows.
  seq_t reply_to = 0;
  bool over = false; ///< It grows no more.
  bool stoppable = false;
  seq_t thread = 0;
};

struct short_token {
  std::string_view name;
  std::string_view token;
  time_us expires = 0;
};

/// How far the import of a conversation has come.
struct imported {
  conversation_id conversation;
  seq_t next = 0;
  bool ended = false;
};

struct feed_batch {
  std::string_view cursor;
  std::string_view events; ///< A JSON array.
};

struct feed_batches {
  std::vector<feed_batch> batches;
  uint64_t shards = 0; ///< For which the answer holds. Bit n: shard n.
  uint32_t waited_ms = 0;
};

struct user_keys {
  user_id user;
  std::string_view name;
  std::string_view identity{};              ///< Empty: the user has not set up keys.
  std::vector<std::string_view> keys{};     ///< Of the user's devices.
  std::vector<std::string_view> packages{}; ///< In the same order, if they were asked for.
  std::string_view history{};               ///< A credential, and the device key that it certifies.
};

struct vault {
  uint64_t version = 0;         ///< 0: the slot is empty.
  std::string_view encrypted{}; ///< Empty if the device has this version.
  bool written = false;
};

struct keys_page {
  std::vector<user_keys> users;
};

struct key_log_entry {
  uint64_t epoch = 0;
  uint64_t base = 0;
  seq_t head = 0; ///< The messages of its epoch come behind this one.
  user_id sender;
  std::string_view commit{};
  std::string_view welcome{};
  std::string_view copy{}; ///< The history copy of the user who asks.
};

struct key_log_page {
  uint64_t epoch = 0; ///< 0: the conversation is not sealed.
  seq_t head = 0;
  bool stale = false; ///< The next message needs a new commit.
  std::vector<std::string_view> members{};
  std::vector<key_log_entry> entries{};
  bool more = false;
  bool disappearing = false;  ///< The user's new messages disappear.
  std::string_view readers{}; ///< The tag of the last commit.
};

/// How one user has reacted to a message.
struct reactor {
  user_id user;
  std::string_view name;
  std::vector<std::string_view> with;
  std::vector<uint64_t> chosen{};
};

struct reactions_page {
  conversation_id conversation;
  seq_t seq = 0;
  std::vector<reactor> reactions{};
  bool more = false;
};

/// A thread, as one user sees it.
struct thread {
  conversation_id conversation;
  seq_t root = 0;
  uint32_t replies = 0;
  seq_t last = 0;
  seq_t read = 0;
  uint32_t unread = 0; ///< Up to limits::unread_replies_counted.
  bool following = false;
};

struct threads_page {
  std::vector<thread> threads; ///< Newest root first.
  seq_t next = 0;              ///< `before` of the next request; 0: that was all.
};

struct push_state {
  struct app {
    std::string_view name;
    push_provider provider = push_provider::apns;
    std::string_view public_key{}; ///< Of Web Push, in base64 for URLs.
    bool registered = false;       ///< This device has a token for it.
  };

  std::vector<app> apps{};
  wire::quiet_hours quiet_hours{};
};

enum class tenant_state : uint16_t { active, suspended, deleting };

struct tenant {
  std::string_view name;
  time_us created = 0;
  tenant_state state = tenant_state::active;
  uint64_t deleted_conversations = 0;
  uint64_t deleted_users = 0;
  time_us delete_at = 0;
  wire::quotas quotas{};
};

struct tenants_page {
  std::vector<tenant> tenants;
  user_id next{};
};

struct rights {
  std::vector<room_type> room_types;
  std::vector<rights_profile> profiles;
};

struct listed_words {
  std::string_view lines;
};

struct case_report {
  std::string_view by; ///< Empty: a word list has flagged it.
  time_us time = 0;
  report_reason reason = report_reason::other;
  std::string_view text{};
};

struct unsealed_text {
  seq_t seq = 0;
  std::string_view text;
};

struct report_case {
  conversation_id conversation;
  seq_t seq = 0;
  uint64_t version = 0;
  std::string_view about{};
  std::string_view user{};
  std::string_view title{};
  time_us opened = 0;
  time_us until = 0;
  uint32_t count = 0;
  std::vector<case_report> reports{};
  case_decision decision = case_decision::open;
  time_us decided = 0;
  std::vector<std::string_view> records{};
  std::vector<unsealed_text> unsealed{};
  std::vector<user_profile> people{};
};

struct cases_page {
  std::vector<report_case> cases;
  std::string_view next{};
  std::vector<user_profile> people{};
};

/// The user's permissions in a room from now on, or without a room the user's rights.
struct can_change {
  conversation_id conversation{};
  std::vector<std::string_view> can{};
  bool stale = false; ///< Room types or profiles have changed, and `can` says nothing.
};

struct signal {
  conversation_id conversation;
  user_id sender;
  std::string_view sender_name;
  std::string_view kind;
  std::string_view data{};
};

enum class scheduled_state : uint16_t { waiting, sent, refused, cancelled };

struct scheduled {
  conversation_id conversation;
  uint64_t id = 0;
  time_us at = 0;
  scheduled_state state = scheduled_state::waiting;
  std::string_view message{}; ///< A record with the seq 0, while it waits or after its refusal.
  seq_t seq = 0;
  std::string_view refusal{}; ///< The name of an error code.
  std::string_view reason{};
};

struct scheduled_page {
  std::vector<wire::scheduled> scheduled{};
  std::string_view next{};
  bool partial = false;
};

struct reminder {
  seq_t seq = 0;
  time_us at = 0;
};

struct exported {
  conversation_id conversation;
  std::string_view key{};
  bool direct = false;
  bool dissolved = false;
  conversation_head head{};
  std::vector<member_state> members{};
  user_id next{};            ///< Nobody: that was all.
  std::string_view timers{}; ///< The next page of timers; empty if there is none.
  std::vector<wire::scheduled> scheduled{};
  std::vector<reminder> reminders{};
};

struct found_all {
  std::vector<std::string_view> records{}; ///< Newest first.
  std::string_view next{};
  std::vector<user_profile> people{};
  bool partial = false;
};

struct unread_threads_page {
  std::vector<thread> threads{};
  std::string_view next{};
  bool partial = false;
};

struct active_rooms {
  std::vector<room> rooms{};
  std::string_view next{};
};

enum class delivery_state : uint16_t { no, yes, pending, unknown };

struct delivery_step {
  delivery_state state = delivery_state::no;
  std::string_view rule{};
  std::string_view reason{};
};

/// The way of one message to one user.
struct delivery_report {
  delivery_step stored;
  delivery_step delivered;
  delivery_step read;
  delivery_step pushed;
};

struct user_export {
  std::string_view data{}; ///< A JSON object.
  std::vector<std::string_view> records{};
  std::string_view next{};
};

enum class erasure_state : uint16_t { pending, erased, retained };

struct case_name {
  conversation_id conversation;
  seq_t seq = 0;
};

struct erasure {
  erasure_state state = erasure_state::pending;
  time_us requested = 0;
  time_us finished = 0;
  std::vector<std::string_view> retained_by{};
  std::vector<case_name> cases{};
};

enum class deletion_state : uint16_t { deleting, deleted, erasing, retained, erased, scheduled };

struct deletion {
  deletion_state state = deletion_state::deleting;
  time_us requested = 0;
  time_us finished = 0;
  std::string_view waits_for{};
  std::vector<std::string_view> retained_by{};
  std::vector<case_name> cases{};
  time_us delete_at = 0;
};

struct audit_record {
  std::string_view id;
  time_us time = 0;
  std::string_view action{};
  std::string_view actor_kind{};
  std::string_view actor{};
  std::string_view tenant{};
  std::string_view target{};
  std::string_view detail{};
  std::string_view app_id{};
};

struct audit_page {
  std::vector<audit_record> records;
  std::string_view next{};
};

struct usage_figures {
  uint64_t users = 0;
  uint64_t active_users = 0;
  uint64_t messages = 0;
  uint64_t stored_bytes = 0;
  uint64_t file_bytes = 0;
};

struct usage_day {
  std::string_view day;
  usage_figures figures{};
};

struct usage {
  std::string_view tenant;
  std::string_view month;
  usage_figures figures{};
  std::vector<usage_day> days{};
  bool counting = false;
};

/// The part of a `conversation` that changes when the user reads.
struct counts {
  conversation_id conversation;
  seq_t head = 0;
  seq_t read = 0;
  uint64_t unread = 0;
  uint32_t mentions = 0;
  seq_t unread_from = 0;
};

struct watching {
  conversation_id conversation;
  seq_t head = 0;
  seq_t first = 0;
  bool member = false;
  uint32_t viewers = 0;
  uint32_t members = 0;
  std::vector<std::string_view> can{};
  uint64_t version = 0; ///< As in watch_news.
};

struct watched {
  conversation_id conversation;
  std::vector<std::string_view> records{};
  std::vector<user_profile> people{};
};

struct watch_gap {
  conversation_id conversation;
  seq_t from = 0;
  seq_t to = 0;
};

struct watch_ended {
  conversation_id conversation;
  wire::error error;
};

struct viewers {
  conversation_id conversation;
  uint32_t count = 0;
};

struct member_changes {
  conversation_id conversation;
  std::vector<member> members{};
  std::vector<user_id> left{};
  uint32_t total = 0;
};

struct live_cleared {
  conversation_id conversation;
  user_id user;
  time_us since = 0;
  time_us until = 0;
};

using server_body = one_of<std::variant<
  unknown, message, sent, done, error, welcome, session, conversations_page, history_page, change,
  members_page, conversation, receipt, closing, ping, pong, versions_page, hidden, typing,
  file_state, file_piece, contact, contacts_page, presence, presences, presence_forgotten,
  readers_page, live_message, dropped, devices, user_profile, online_times, found, notices_page,
  proof, accounts_page, rooms_page, privacy, invitation, invitations_page, links, room_log_page,
  logged, device_added, reports, grown, piece, resolved, room, app_user, short_token, profiles,
  imported, exported, feed_batches, keys_page, key_log_page, reactions_page, threads_page, thread,
  push_state, vault, tenant, tenants_page, rights, listed_words, cases_page, report_case,
  can_change, tally, signal, scheduled, scheduled_page, found_all, unread_threads_page,
  active_rooms, delivery_report, user_export, erasure, usage, counts, deletion, audit_page,
  watching, watched, watch_gap, watch_ended, viewers, member_changes, live_cleared, app_settings>>;

struct server_frame {
  uint64_t request = 0;
  server_body body;
};

/// Whether it is one of these.
template <class... Ts>
bool is_any(const client_body& x) {
  return (std::holds_alternative<Ts>(x) || ...);
}

/// Null if it is none, quiet or not.
const login* login_in(const client_body& x);

/// The conversation that a request names by its id: its room answers.
std::optional<conversation_id> conversation_of(const client_body& x);

/// The error with the words and the advice that belong to `code`.
error make_error(ec code, std::string_view text = {});

} // namespace parley::wire

namespace parley {

extern template struct one_of<wire::message_body::variant>;
extern template struct one_of<wire::client_body::variant>;
extern template struct one_of<wire::server_body::variant>;

} // namespace parley
