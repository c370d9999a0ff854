#include "actors/core/room/room_state.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/refusals.hpp"
#include "actors/core/timeline/visibility.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"

#include "actors/core/access/field_rules.hpp"
#include "schema/client/written_texts.hpp"
#include <algorithm>
#include <bit>

namespace parley::core {

bool room_state::has_stale_keys() const noexcept {
  if (!is_sealed())
    return false;
  constexpr std::chrono::microseconds lasts = limits::disappearing_epoch_for;
  auto& last = conversation->sealing;
  return last.switched || !has_same_members_since(last.head)
         || (member_keys.digest != 0 && member_keys.digest != last.member_keys)
         || (!last.lasting && rules.format >= record::format_with_readers
             && now.trusted() > static_cast<time_us>(last.epoch) + lasts.count());
}

seq_t room_state::first() const noexcept {
  return conversation ? std::max<seq_t>(conversation->first, 1) : 1;
}

bool room_state::is_for(user_id user, seq_t seq) const {
  auto member = members.find(user);
  return member != nullptr && keeps(seq) && is_in_stay(*member, seq);
}

bool room_state::is_read_by(const origin& who) const noexcept {
  return rules.backends && who.is_backend_with(scope::read) && !is_vacant();
}

history_view room_state::view_of(const origin& who, bool shared) const {
  if (is_read_by(who))
    return history_view::of_all();
  auto member = members.find(who.user);
  if ((member == nullptr || member->left != 0) && is_watcher(who)) {
    auto own = member != nullptr ? history_view::of_member(*member, 0) : history_view{};
    begin_stay(own, head + 1);
    auto from = shared ? conversation->shared_from : 0;
    if (who.watching_since != 0)
      from = from == 0 ? who.watching_since : std::min(from, who.watching_since);
    return history_view::of_member(own, from);
  }
  if (member == nullptr)
    return {};
  return history_view::of_member(*member, shared && conversation ? conversation->shared_from : 0);
}

bool room_state::sees(const origin& who, seq_t seq) const {
  return keeps(seq) && is_in_stay(view_of(who), seq);
}

bool room_state::sees_earlier_version(const origin& who, user_id author, seq_t written,
                                      seq_t replaced) const {
  if (is_read_by(who))
    return true;
  if (who.kind == caller_kind::viewer) // It has the id of the service that issued its token.
    return false;
  auto member = members.find(who.user);
  return who.user == author || has_rank_for(who, permission::recall_others)
         || (member != nullptr && (is_in_stay(*member, written) || is_in_stay(*member, replaced)));
}

bool room_state::may_refer_to(const origin& who, seq_t seq) const {
  return who.is_service() || is_moderated_by(who) ? keeps(seq) : sees(who, seq);
}

std::optional<record::revised> room_state::revised_for(const origin& who, const row& x) const {
  auto now = record::decode<record::revised>(x.value.bytes());
  if (!now)
    return now;
  auto unseen = [seen = view_of(who)](seq_t seq) { return !is_in_stay(seen, seq); };
  auto end = visible_end(view_of(who), head);
  std::erase_if(now->annotations, [end](const record::annotation& y) { return y.seq > end; });
  if (now->tally.seq > end)
    now->tally = {};
  std::erase_if(now->edits, unseen);
  std::erase_if(now->reactions, [&unseen](record::revised::reaction& kind) {
    auto all_known = kind.records.size() == kind.count;
    auto hidden = static_cast<uint32_t>(std::erase_if(kind.records, unseen));
    kind.count -= std::min(hidden, kind.count);
    return kind.records.empty() && (all_known || hidden != 0);
  });
  return now;
}

bool room_state::is_managed_by(const origin& who) const noexcept {
  return rules.backends && who.is_backend_with(scope::rooms) && !is_vacant() && !is_direct();
}

bool room_state::has_rank_for(const origin& who, permission what) const {
  auto member = members.current(who.user);
  return is_managed_by(who) || (is_moderated_by(who) && (moderator_permissions & set_of(what)) != 0)
         || (member != nullptr && (standing_of(*member).can & set_of(what)) != 0);
}

bool room_state::outranks(const origin& who, user_id whom) const {
  auto own = members.current(who.user);
  auto theirs = members.current(whom);
  auto rank = own != nullptr ? standing_of(*own).rank : uint8_t{0};
  if (is_moderated_by(who))
    rank = std::max(rank, role_ranks[static_cast<size_t>(wire::room_role::admin)]);
  return is_managed_by(who) || rank > (theirs ? standing_of(*theirs).rank : role_ranks.front());
}

/// The rules are those of joining.
complaint room_state::why_no_watcher(const origin& who) const {
  if (!is_watchable())
    return conversation->dissolved
             ? complaint{ec::dissolved}
             : forbidden(
                 "only members can watch this room",
                 "it must be open, not sealed or live, and have a type with 'watcher_role'");
  if (who.tenant != tenant || is_forgotten(who.user))
    return ec::unknown_conversation;
  if (who.kind == caller_kind::viewer)
    return std::ranges::count(who.viewed_rooms, id) != 0 ? ec::none : ec::unknown_conversation;
  if (who.role != record::role::person)
    return ec::not_member;
  if (members.list_of(who.user, now.trusted()) == wire::member_list::banned) {
    auto& reason = members.outsiders().at(who.user).reason;
    return {ec::banned, reason.empty() ? reason : reason + ": " + std::string{text_of(ec::banned)}};
  }
  if (auto before = members.find(who.user); before != nullptr && before->removed)
    return forbidden("you were removed from this room", "ask a member for an invitation");
  return who.moderator ? ec::none : access::check_right(who, user_right::join_rooms);
}

/// An app role that restricts a past member still does.
permission_set room_state::granted_to_watcher(const origin& who) const {
  if (who.kind == caller_kind::viewer)
    return 0;
  auto result = watcher_role_of(*conversation, type())->can & watcher_permissions;
  auto before = members.find(who.user);
  return before != nullptr && !before->app_role.empty() ? result & standing_of(*before).can
                                                        : result;
}

complaint room_state::allows_watcher(const origin& who, permission_set all) const {
  if (auto lacking = all & ~granted_to_watcher(who); lacking != 0)
    return forbidden(lack_of(permissions, static_cast<permission>(std::countr_zero(lacking))),
                     "you only watch this room; join it");
  auto own = members.find(who.user);
  auto is_muted = conversation->quiet || (own != nullptr && own->muted_until > now.trusted());
  return is_muted && (all & speaking_permissions) != 0 ? ec::muted : ec::none;
}

permission_set room_state::can(const record::member& x) const {
  auto result = standing_of(x).can;
  if (conversation->dissolved)
    return (result & lasting_permissions) | set_of(permission::leave);
  auto is_quiet = conversation->quiet && (result & set_of(permission::write_in_quiet)) == 0;
  return is_quiet || x.muted_until > now.trusted() ? result & ~speaking_permissions : result;
}

permission_set room_state::can(const origin& who) const {
  permission_set result = 0;
  for (auto& row : permissions)
    result |= allows(who, row.what) == ec::none ? set_of(row.what) : 0;
  return who.lacks(user_right::invite) ? result & ~set_of(permission::invite) : result;
}

complaint room_state::allows(const origin& who, permission_set all) const {
  if (!conversation)
    return ec::unknown_conversation;
  auto writes = (all & writing_permissions) != 0;
  auto is_over = conversation->dissolved && (all & ~lasting_permissions) != 0;
  if (!writes && is_managed_by(who))
    return is_over && (all & ~cleanup_permissions) != 0 ? ec::dissolved : ec::none;
  auto member =
    all == set_of(permission::recall_own) ? members.find(who.user) : participant(who.user);
  if (is_moderated_by(who) && (all & ~moderator_permissions) == 0) {
    auto own = members.find(who.user);
    return writes && own != nullptr && own->muted_until > now.trusted() ? ec::muted : ec::none;
  }
  if ((member == nullptr || !has_stay(*member)) && is_watcher(who))
    return allows_watcher(who, all);
  if (member == nullptr && !(writes && who.is_service()))
    return ec::not_member;
  if (is_direct() && writes) {
    auto is_free = rules.writing == writing::anyone && !relation.blocked();
    return is_free ? ec::none : may_write(who, other_than(who.user));
  }
  if (is_direct())
    return (all & ~direct_permissions) == 0
             ? ec::none
             : forbidden(
                 "a direct chat has no permission '"
                   + std::string{permissions[std::countr_zero(all & ~direct_permissions)].name}
                   + "'",
                 "that works only in a room");
  if (is_over)
    return ec::dissolved;
  if (member == nullptr || (all & ~can(*member)) == 0)
    return ec::none;
  auto lacking = all & ~standing_of(*member).can;
  if (lacking == 0)
    return ec::muted;
  auto missing = static_cast<permission>(std::countr_zero(lacking));
  if (!conversation->type.empty() && type() == nullptr)
    return forbidden(lack_of(permissions, missing),
                     "the room's type was deleted, so the app's backend must assign another");
  if (missing == permission::invite
      && (type() == nullptr || listed_role(member->role(), member->app_role, *type()) == nullptr))
    return forbidden(lack_of(permissions, missing),
                     "the room's setting 'inviters' must include your role");
  return refusals::lacks(missing);
}

complaint room_state::allows_writing(const origin& who) const {
  auto wrong = allows(who, permission::write);
  auto other_way = [&](permission x) { return allows(who, x) == ec::none; };
  return wrong == ec::forbidden && (other_way(permission::reply) || other_way(permission::edit))
           ? ec::none
           : wrong;
}

void room_state::apply_defaults(bool by_backend, bool with_directory) {
  auto& defaults = app_of(settings);
  auto usual = type_named(defaults.room_type);
  auto members = usual != nullptr ? listed_role(wire::room_role::member, {}, *usual) : nullptr;
  auto may_leave = members == nullptr || (members->can & set_of(permission::leave)) != 0;
  if (conversation->type.empty() && (by_backend || may_leave))
    conversation->type = defaults.room_type;
  if (conversation->directory.empty() && with_directory)
    conversation->directory = defaults.directory_in(tenant);
}

judged_text room_state::judge(const origin& who, std::string_view text, size_t most) {
  if (!judges(who))
    return {.text = text};
  auto result = judge_text(text, cut_to(who.replacement, most),
                           {tenant_policy.words(), type_policy.words(), app_policy.words()});
  flagged = result.flagged;
  return result;
}

/// Only a text can be replaced, so the hook's replacement refuses anything else. The names of files
/// and the other texts beside it are not rewritten: a word that would be masked refuses them.
judged_text room_state::judge(const origin& who, wire::content& x) {
  auto result = x.is_text() ? judge(who, x.body, limits::text_bytes)
                            : judged_text{.refused = who.verdict == verdict::replaced};
  if (result.rewritten)
    x = with_text(x, result.text);
  if (!x.extra)
    return result;
  wire::for_each_text(x, [this, &result](wire::text_field field, std::string_view label) {
    if (field == wire::text_field::text)
      return;
    auto one =
      judge_text(label, {}, {tenant_policy.words(), type_policy.words(), app_policy.words()});
    result.refused = result.refused || one.refused || one.rewritten;
    if (flagged.empty())
      flagged = one.flagged;
  });
  return result;
}

/// The deployment's rule comes first, so that a block changes no answer of who is blocked.
ec room_state::may_write(const origin& who, user_id other) const {
  auto alone = other == who.user; // With oneself, or with a service, which is no member.
  auto free = rules.writing == writing::anyone || alone || who.is_service();
  if (!free && !relation.contacts())
    return ec::not_contact;
  if (!relation.blocked())
    return ec::none;
  auto own = alone || relation.blocked_by(contact_relation::side_of(who.user, other));
  return own || rules.upgrading ? ec::blocked : ec::none;
}

user_id room_state::other_than(user_id user) const {
  for (auto& [id, member] : members.members())
    if (id != user)
      return id;
  return user;
}

const record::member* room_state::participant(user_id user) const {
  return is_direct() ? members.find(user) : members.current(user);
}

bool room_state::is_forgotten(user_id user) const {
  auto member = members.find(user);
  return member != nullptr && member->name == deleted_name;
}

bool room_state::are_apart(user_id one, user_id other) const {
  auto blocks = [this](user_id who, user_id whom) {
    auto member = members.find(who);
    return member != nullptr && member->block_of(whom) != nullptr;
  };
  return blocks(one, other) || blocks(other, one);
}

record::reach room_state::reach_of(user_id member, user_id asker) const {
  auto& theirs = *members.find(member);
  auto result = theirs.shown;
  if (member == asker || members.find(asker) == nullptr) // A backend.
    return result;
  auto& own = *members.find(asker);
  if (auto their_block = theirs.block_of(asker))
    result = their_block->own;
  else if (auto own_block = own.block_of(member))
    result = own_block->theirs;
  if (own.discreet) // In rooms `delivered` moves with `read`.
    result = {is_direct() ? result.delivered : 0, 0};
  auto end = visible_end(own, head);
  return {std::min(result.delivered, end), std::min(result.read, end)};
}

void room_state::trace(passed what, const origin& from, seq_t seq, time_us at) const {
  if (out->traces())
    out->tracer->note({at, id, seq, what, from.name, from.sender()});
}

} // namespace parley::core
