#pragma once

#include "actors/core/access/forbidden.hpp"
#include "actors/core/mail/actions.hpp"
#include "actors/core/mail/before_send.hpp"
#include "actors/core/mail/sent_profiles.hpp"
#include "actors/core/policy/judged_text.hpp"
#include "actors/core/policy/policy_view.hpp"
#include "actors/core/policy/watchable.hpp"
#include "actors/core/room/members/contact_relation.hpp"
#include "actors/core/room/members/roster.hpp"
#include "actors/core/room/permissions.hpp"
#include "actors/core/room/room_rules.hpp"
#include "actors/core/timeline/directories.hpp"
#include "actors/core/timeline/history_view.hpp"
#include "actors/core/timeline/room_order.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/sealed.hpp"
#include "schema/rows/catalog.hpp"

#include <algorithm>
#include <optional>

namespace parley::core {

/// What a room knows of its conversation. All parts of the room read it; it is ahead of the disk
/// by what room_log has in flight.
struct room_state {
  explicit room_state(conversation_id id) : id(id), members(id) {
    // nop
  }

  conversation_id id;
  room_rules rules;
  settings_ptr settings;
  ec failure = ec::none; ///< After a refused append.

  // Of the step that is being taken.
  moment now;
  actions* out = nullptr;

  std::optional<record::conversation> conversation; ///< Nothing before it is created.
  bool row_written = false;                         ///< That may be so before.
  contact_relation relation;                        ///< Of the two users of a direct chat.
  roster members;
  directory_rows listed;
  catalog::entries cataloged;
  order_rows ordered;
  std::string tenant; ///< Until the conversation has a row, that of the request that is decided.
  policy_view tenant_policy;
  policy_view type_policy;
  policy_view app_policy;
  std::string flagged; ///< The listed words in the request that is decided, if they open a case.
  seq_t head = 0;
  ordinal_t ordinal = 0;
  uint32_t aside = 0; ///< That of the last record.
  time_us last_time = 0;
  time_us due = 0; ///< When something ends that is kept for a time (housekeeping.hpp); 0: never.
  uint32_t viewers = 0;          ///< As last published (members/room_watchers.hpp).
  sent_profiles watched_senders; ///< Non-members have got their messages, live or from history.

  /// The members' keys as they were last read (members/member_keys.hpp).
  struct {
    uint64_t digest = 0; ///< 0: they were not read.
    bool failed = false; ///< The last read has failed, and `digest` is older.
  } member_keys;

  // What is durable.
  seq_t committed_head = 0;
  ordinal_t committed_ordinal = 0;

  bool failed() const noexcept {
    return failure != ec::none;
  }

  /// Without one the disk has nothing of this conversation.
  bool has_row() const noexcept {
    return conversation || row_written;
  }

  bool is_direct() const noexcept {
    return conversation && conversation->kind == wire::conversation_kind::direct;
  }

  /// What is written in a live room is not stored.
  bool is_live() const noexcept {
    return conversation && conversation->kind == wire::conversation_kind::live;
  }

  bool is_sealed() const noexcept {
    return conversation && conversation->is_sealed();
  }

  /// Returns true if nobody came or went after `seq`. A block is no change of members.
  bool has_same_members_since(seq_t seq) const noexcept {
    return is_direct() || members.last_change() <= seq;
  }

  /// Returns true if the next message of a sealed conversation needs a new commit.
  bool has_stale_keys() const noexcept;

  /// Returns true if the user's new messages need an epoch without history copies. Older nodes
  /// answer that for the whole conversation.
  bool seals_disappearing(user_id user) const noexcept {
    return rules.format < record::format_with_readers ? conversation->is_disappearing()
                                                      : conversation->disappearing_for(user) != 0;
  }

  /// Returns true if the epoch is for lasting messages and the user's disappear, or the reverse. An
  /// edit may be of the other kind than its author's new messages, so only its writer judges that.
  bool has_epoch_of_other_kind(user_id user) const noexcept {
    return is_sealed() && rules.format >= record::format_with_readers
           && conversation->sealing.lasting == seals_disappearing(user);
  }

  /// Returns the time of the first task, or 0.
  time_us timer() const noexcept {
    return conversation ? conversation->timer : 0;
  }

  size_t most_members() const noexcept {
    return is_sealed() ? most_sealed_members() : limits::members_per_room;
  }

  size_t most_sealed_members() const noexcept {
    return rules.format < record::format_with_readers ? limits::early_sealed_members
                                                      : limits::sealed_members;
  }

  /// Until its last batch an imported conversation takes no other request.
  bool is_importing() const noexcept {
    return conversation && conversation->import_until != 0;
  }

  /// The oldest message that is kept.
  seq_t first() const noexcept;

  /// Whether the conversation is for nobody: it holds broadcasts, or was deleted.
  bool is_vacant() const noexcept {
    return !conversation || (members.empty() && !conversation->managed);
  }

  /// Whether the conversation has this message, and keeps it.
  bool keeps(seq_t seq) const noexcept {
    return seq >= first() && seq <= head;
  }

  /// Whether the message is kept, and lies in a stay of the user. Only these are delivered.
  bool is_for(user_id user, seq_t seq) const;

  /// Returns what somebody may read. Without `shared`, a member gets only their own stays.
  history_view view_of(const origin& who, bool shared = true) const;

  /// Whether the message is kept, and lies in the view.
  bool sees(const origin& who, seq_t seq) const;

  /// Whether a reply or a revision may name the message. Services need not see it.
  bool may_refer_to(const origin& who, seq_t seq) const;

  /// What has become of a message, from its row. Nobody learns what was written outside their
  /// view, but what was recalled is recalled for all.
  std::optional<record::revised> revised_for(const origin& who, const row& x) const;

  /// Whether this is a backend that ranks above the owner, as a member or not.
  bool is_managed_by(const origin& who) const noexcept;

  /// Whether this is a backend that may read everything here.
  bool is_read_by(const origin& who) const noexcept;

  /// Returns null if the room has no type, or if that was deleted.
  const room_type* type() const noexcept {
    return conversation && !conversation->type.empty() ? type_named(conversation->type) : nullptr;
  }

  const room_type* type_named(std::string_view name) const noexcept {
    return settings ? find_named(settings->rights.room_types, name) : nullptr;
  }

  /// A type that was deleted may have hidden them. An event is the same for all members, so one
  /// role without `see_members` hides it.
  bool hides_member_events() const noexcept {
    if (type() != nullptr)
      return type()->hide_member_events || hides_members();
    return settings && conversation && !conversation->type.empty();
  }

  /// Returns true if the caller may read a text that was written at `written` and has been replaced
  /// by the edit at `replaced`. That is for its author, for moderators, and for members of the
  /// time.
  bool sees_earlier_version(const origin& who, user_id author, seq_t written, seq_t replaced) const;

  /// Returns true if the room's type lists a role without `see_members`.
  bool hides_members() const noexcept {
    auto lacks_it = [](auto& x) { return (x.can & set_of(permission::see_members)) == 0; };
    return type() != nullptr && std::ranges::any_of(type()->roles, lacks_it);
  }

  /// Returns true if a new message with this content belongs only to its thread.
  bool keeps_apart(const wire::content& x) const noexcept {
    return is_only_for_thread(x) && type() != nullptr && type()->threads_apart;
  }

  standing standing_of(const record::member& x) const {
    return core::standing_of(x.role(), x.app_role, *conversation, type());
  }

  /// Returns true if the member may get receipts and typing indicators, which reveal other members.
  bool shows_members_to(const record::member& x) const {
    return conversation->type.empty()
           || (standing_of(x).can & set_of(permission::see_members)) != 0;
  }

  bool is_watchable() const noexcept {
    return conversation && watcher_role_of(*conversation, type()) != nullptr && !is_vacant();
  }

  /// Returns true for a moderator of the tenant in a watchable room, as a member or not.
  bool is_moderated_by(const origin& who) const {
    return who.moderator && is_watchable() && why_no_watcher(who) == ec::none;
  }

  /// Returns why a non-member may not watch the room.
  complaint why_no_watcher(const origin& who) const;

  /// Returns true for a non-member who may watch the room, whether a connection does or not.
  bool is_watcher(const origin& who) const {
    return is_watchable() && members.current(who.user) == nullptr
           && why_no_watcher(who) == ec::none;
  }

  /// Returns the permissions of a watcher's role, whatever the room's state.
  permission_set granted_to_watcher(const origin& who) const;

  /// The room's sort time (core/timeline/room_order.hpp).
  time_us sort_time() const noexcept {
    return sort_time_of(*conversation, ordinal, last_time);
  }

  /// Returns the permissions that a member of a room has now.
  permission_set can(const record::member& x) const;

  /// Returns all for which allows() holds.
  permission_set can(const origin& who) const;

  /// Whether the rank of a member or a backend has the permission, whatever the room's state.
  bool has_rank_for(const origin& who, permission what) const;

  /// Whether somebody ranks above that user, who may be no member.
  bool outranks(const origin& who, user_id whom) const;

  /// Returns why the user may not do that here. A refusal names the permission that is missing.
  complaint allows(const origin& who, permission what) const {
    return allows(who, set_of(what));
  }

  complaint allows(const origin& who, permission_set all) const;

  complaint allows_watcher(const origin& who, permission_set all) const;

  /// The same for a user who needs only one way to write.
  complaint allows_writing(const origin& who) const;

  /// Returns true if a word list or the before-send hook may change or refuse this user's texts.
  bool judges(const origin& who) const noexcept {
    return who.verdict == verdict::replaced || (has_words() && !who.is_service());
  }

  bool has_words() const noexcept {
    return tenant_policy.words() != nullptr || type_policy.words() != nullptr
           || app_policy.words() != nullptr;
  }

  /// Gives a new room the app's default type and directory, unless it has its own. A user's room
  /// gets no type that its members cannot leave, because the user could trap others in it.
  void apply_defaults(bool by_backend, bool with_directory);

  /// Applies both to a text that may have `most` bytes, and notes what is `flagged`.
  judged_text judge(const origin& who, std::string_view text, size_t most);

  /// The same for a message or an edit. `x` then points into the result.
  judged_text judge(const origin& who, wire::content& x);

  /// Returns true if somebody who may write here may mention all members.
  bool may_mention_all(const origin& who) const {
    return !is_direct() && (who.is_service() || has_rank_for(who, permission::mention_all));
  }

  /// Returns why a new message or edit cannot have this content. A sealed conversation takes only
  /// what is sealed under its current keys, and another one only what is plain.
  complaint takes(const origin& who, const wire::content& x) const {
    auto sealed = x.as_sealed();
    if (sealed == nullptr)
      return is_sealed() ? ec::sealed_only : ec::none;
    if (who.is_trusted())
      return forbidden("a backend cannot send sealed messages", "send them from a user's device");
    auto is_current = is_sealed() && sealed->epoch == conversation->sealing.epoch;
    if (!is_current || has_stale_keys())
      return ec::stale_keys;
    return member_keys.failed ? ec::retry : ec::none;
  }

  /// Whether the before-send hook allows the request; the code says why not.
  ec verdict_on(const waiting_request& x) const {
    return settings ? parley::verdict_on(*settings, *x.from, id, x.what.body) : ec::none;
  }

  /// The same for a direct chat with `other`, also one that a first message would create.
  ec may_write(const origin& who, user_id other) const;

  /// Of a direct chat: the member who is not this user, or else this user.
  user_id other_than(user_id user) const;

  /// Null unless the user is in the room now, or is one of the two of a direct chat.
  const record::member* participant(user_id user) const;

  /// Whether the account of this member is deleted.
  bool is_forgotten(user_id user) const;

  /// Whether one of two members has blocked the other: no receipts or typing pass between them.
  bool are_apart(user_id one, user_id other) const;

  /// How far `member` came, as `asker` may know it.
  record::reach reach_of(user_id member, user_id asker) const;

  /// For operators who follow a message.
  void trace(passed what, const origin& from, seq_t seq, time_us at) const;
};

} // namespace parley::core
