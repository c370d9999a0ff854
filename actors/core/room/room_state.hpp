#pragma once

#include "actors/core/mail/actions.hpp"
#include "actors/core/mail/before_send.hpp"
#include "actors/core/room/members/contact_relation.hpp"
#include "actors/core/room/members/history_view.hpp"
#include "actors/core/room/members/roster.hpp"
#include "actors/core/room/permissions.hpp"
#include "actors/core/room/room_rules.hpp"
#include "actors/core/timeline/directories.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/sealed.hpp"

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
  webhooks_ptr hooks;
  ec failure = ec::none; ///< After a refused append.

  // Of the step that is being taken.
  moment now;
  actions* out = nullptr;

  std::optional<record::conversation> conversation; ///< Nothing before it is created.
  bool row_written = false;                         ///< That may be so before.
  contact_relation relation;                        ///< Of the two users of a direct chat.
  roster members;
  directory_rows listed;
  seq_t head = 0;
  ordinal_t ordinal = 0;
  time_us last_time = 0;
  time_us due = 0; ///< When something ends that is kept for a time (housekeeping.hpp); 0: never.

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

  /// Returns true if a sealed conversation has other members than at its last commit, or
  /// disappearing messages were switched since.
  bool has_stale_keys() const noexcept {
    return is_sealed()
           && (conversation->sealing.switched
               || !has_same_members_since(conversation->sealing.head));
  }

  /// Returns the time of the first task, or 0.
  time_us timer() const noexcept {
    return conversation ? conversation->timer : 0;
  }

  size_t most_members() const noexcept {
    return is_sealed() ? limits::sealed_members : limits::members_per_room;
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

  /// Whether the rank of a member or a backend has the permission, whatever the room's state.
  bool has_rank_for(const origin& who, permission what) const;

  /// Whether somebody ranks above that user, who may be no member.
  bool outranks(const origin& who, user_id whom) const;

  /// Whether the user may do that here; the code says why not.
  ec allows(const origin& who, permission what) const;

  /// Returns true if somebody who may write here may mention all members.
  bool may_mention_all(const origin& who) const {
    return !is_direct()
           && (who.is_service() || conversation->members_mention_all
               || has_rank_for(who, permission::mention_all));
  }

  /// Returns why a new message or edit cannot have this content. A sealed conversation takes only
  /// what is sealed under its current keys, and another one only what is plain.
  ec takes(const origin& who, const wire::content& x) const noexcept {
    auto sealed = x.as_sealed();
    if (sealed == nullptr)
      return is_sealed() ? ec::sealed_only : ec::none;
    if (who.is_trusted())
      return ec::forbidden;
    auto is_current = is_sealed() && sealed->epoch == conversation->sealing.epoch;
    return is_current && !has_stale_keys() ? ec::none : ec::stale_keys;
  }

  /// Whether the before-send hook allows the request; the code says why not.
  ec verdict_on(const waiting_request& x) const {
    return hooks ? parley::verdict_on(*hooks, *x.from, id, x.what.body) : ec::none;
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

  /// Whether the user may not even learn that there is this conversation. All who were never in
  /// it get one answer to whatever they ask, and at once. So does what a deleted account still had
  /// on its way.
  bool is_hidden_from(const waiting_request& x) const;

  /// For operators who follow a message.
  void trace(passed what, const origin& from, seq_t seq, time_us at) const;

private:
  bool is_open_to_service(const waiting_request& x) const;
};

} // namespace parley::core
