#include "actors/core/room/room_state.hpp"

#include "actors/core/timeline/visibility.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::core {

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
  if (member == nullptr)
    return {};
  return history_view::of_member(*member, shared && conversation ? conversation->shared_from : 0);
}

bool room_state::sees(const origin& who, seq_t seq) const {
  return keeps(seq) && is_in_stay(view_of(who), seq);
}

bool room_state::may_refer_to(const origin& who, seq_t seq) const {
  return who.is_service() ? keeps(seq) : sees(who, seq);
}

std::optional<record::revised> room_state::revised_for(const origin& who, const row& x) const {
  auto now = record::decode<record::revised>(x.value.bytes());
  if (!now)
    return now;
  auto unseen = [seen = view_of(who)](seq_t seq) { return !is_in_stay(seen, seq); };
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
  return is_managed_by(who) || (member != nullptr && may(member->role(), what));
}

bool room_state::outranks(const origin& who, user_id whom) const {
  return is_managed_by(who) || members.outranks(who.user, whom);
}

ec room_state::allows(const origin& who, permission what) const {
  if (!conversation)
    return ec::unknown_conversation;
  if (what != permission::write && is_managed_by(who))
    return conversation->dissolved ? ec::dissolved : ec::none;
  auto member = participant(who.user);
  auto served = what == permission::write && who.is_service();
  if (member == nullptr && !served)
    return ec::not_member;
  if (is_direct())
    return what == permission::write ? may_write(who, other_than(who.user)) : ec::forbidden;
  if (conversation->dissolved)
    return ec::dissolved;
  if (member == nullptr)
    return ec::none;
  auto role = member->role();
  if (!may(role, what) || (what == permission::invite && role < conversation->inviters))
    return ec::forbidden;
  if (what != permission::write && what != permission::invite)
    return ec::none;
  auto silent = conversation->quiet && !may(role, permission::write_in_quiet);
  return silent || member->muted_until > now.trusted() ? ec::muted : ec::none;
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

/// The session has checked the scopes of an API key, so the rest of its requests manage the room.
bool room_state::is_open_to_service(const waiting_request& x) const {
  auto& body = x.what.body;
  if (std::holds_alternative<wire::revise>(body))
    return !is_vacant();
  if (wire::is_any<wire::read_history, wire::read_versions, wire::search, wire::get_file,
                   wire::export_page, wire::settle, wire::list_reactions>(body))
    return is_read_by(*x.from);
  return is_managed_by(*x.from);
}

bool room_state::is_hidden_from(const waiting_request& x) const {
  auto user = x.from->user;
  auto& body = x.what.body;
  if (auto member = members.find(user))
    return member->name == deleted_name && !wire::is_any<wire::leave, wire::change_contact>(body);
  if (auto message = std::get_if<wire::send>(&body))
    return message->user.empty() && !x.from->is_service();
  if (auto step = std::get_if<wire::grow>(&body))
    return step->user.empty() && !x.from->is_service();
  if (auto commit = std::get_if<wire::commit_keys>(&body))
    return commit->user.empty();
  if (auto setting = std::get_if<wire::set_disappearing>(&body); setting && !setting->user.empty())
    return false;
  if (x.from->is_service() && is_open_to_service(x))
    return false;
  if (auto report = std::get_if<wire::report>(&body); report != nullptr && !report->conversation)
    return false;
  if (wire::is_any<wire::create_room, wire::change_contact, wire::broadcast, wire::enter,
                   wire::import_batch>(body))
    return false;
  if (std::holds_alternative<wire::search>(body) && !rules.search)
    return false; // Nobody may.
  if (!conversation || is_direct())
    return true;
  if (members.list_of(user, now.trusted()) == wire::member_list::invited)
    return !wire::is_any<wire::join, wire::leave, wire::report>(body);
  return !std::holds_alternative<wire::join>(body)
         || conversation->access == wire::room_access::closed;
}

void room_state::trace(passed what, const origin& from, seq_t seq, time_us at) const {
  if (out->traces())
    out->tracer->note({at, id, seq, what, from.name, from.sender()});
}

} // namespace parley::core
