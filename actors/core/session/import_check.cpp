#include "actors/core/session/import_check.hpp"

#include "actors/core/session/additions_check.hpp"
#include "actors/core/session/app_fields.hpp"
#include "actors/core/session/request_check.hpp"
#include "actors/core/session/rich_check.hpp"
#include "schema/app_ids.hpp"
#include "schema/client/imported_additions.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/rooms.hpp"

#include <map>
#include <set>

namespace parley::core {

namespace {

complaint check_head(const wire::conversation_head& x, bool is_direct) {
  if (x.time <= 0)
    return {ec::malformed, "the 'time' of a conversation must be after 1970"};
  if (is_direct)
    return ec::none;
  if (auto wrong = check_disappearing(x.disappearing); wrong != ec::none)
    return wrong;
  if (x.inviters > wire::imported_inviters::owner)
    return {ec::malformed, "'inviters' must be a valid role"};
  wire::create_room room{.title = x.title,
                         .members{},
                         .access = x.access,
                         .data = x.data,
                         .tags = x.tags,
                         .directory = x.directory};
  if (auto wrong = check_request(room); wrong != ec::none)
    return wrong;
  wire::change_room rest{
    .room{}, .what = wire::room_change::announcement, .text = x.announcement, .keep = x.keep};
  rest.seconds = std::max(x.slow, x.newcomers);
  return first_of({check_request(rest), check_picture(x.picture, limits::room_picture_bytes)});
}

complaint check_reactions(const std::vector<wire::imported_reaction>& xs) {
  std::map<std::string, std::set<std::string_view>> by_user;
  std::set<std::string_view> kinds;
  for (auto& x : xs) {
    auto name = normalize_name(x.user);
    if (!name)
      return ec::bad_name;
    wire::revise one{{}, 1, 0, {1, wire::revision_kind::react, {}, x.reaction}};
    if (auto wrong = check_request(one); wrong != ec::none)
      return wrong;
    if (!by_user[*name].insert(x.reaction).second)
      return {ec::malformed, "a user has the same reaction twice on one message"};
    if (by_user[*name].size() > limits::reactions_per_member)
      return over(limits::reactions_per_member, "reactions of a user on one message");
    kinds.insert(x.reaction);
  }
  if (kinds.size() > limits::reactions_per_message)
    return over(limits::reactions_per_message, "different reactions on one message");
  return ec::none;
}

complaint check_imported_additions(const wire::imported_message& x) {
  if (auto why = wire::why_wrong_additions(x); !why.empty())
    return {ec::malformed, why};
  for (auto& one : x.annotations)
    if (auto wrong = check_additions(wire::annotate{{}, 1, one.name, one.data}); wrong != ec::none)
      return wrong;
  return check_picture(x.picture, limits::link_picture_bytes);
}

bool is_bare(const wire::imported_message& x) {
  return x.content.is_text() && x.content.body.empty() && !x.content.extra && !has_marks(x);
}

/// The room checks it against the message that it continues.
complaint check_continuation(const wire::imported_message& x) {
  if (!is_bare(x) || x.deleted || x.seqs() == 0)
    return {ec::malformed, "'continues' requires 'reactions' or 'ballots'; the only other "
                           "fields allowed are 'sender', 'time' and an empty 'text'"};
  return check_reactions(x.reactions);
}

complaint check_deleted(const wire::imported_message& x) {
  if (is_bare(x) && x.seqs() == 1)
    return ec::none;
  return {ec::malformed, "a deleted message can have only 'sender', 'time' and an empty 'text'"};
}

complaint check_message(const wire::imported_message& x) {
  if (x.sender.empty() && !x.deleted)
    return {ec::malformed, "a message that is not deleted needs a 'sender'"};
  if (!x.sender.empty() && !normalize_name(x.sender))
    return ec::bad_name;
  for (auto& ballot : x.ballots)
    if (!normalize_name(ballot.user))
      return ec::bad_name;
  if (x.continues != 0)
    return check_continuation(x);
  if (x.deleted)
    return check_deleted(x);
  if (x.content.as_sealed() != nullptr)
    return {ec::unsupported, "sealed messages cannot be imported"};
  auto sent = x.content;
  if (sent.extra && sent.extra->interrupted && sent.is_text()) // A send may not have that mark.
    sent = sent.with([](wire::content_extra& extra) { extra.interrupted = false; });
  auto wrong = check_request(wire::send{{}, {}, 1, 0, sent});
  return wrong != ec::none ? wrong
                           : first_of({check_reactions(x.reactions), check_imported_additions(x)});
}

complaint check_scheduled(const std::vector<wire::imported_message>& xs) {
  if (xs.size() > limits::scheduled_per_conversation)
    return over(limits::scheduled_per_conversation, "scheduled messages of a sender");
  for (auto& x : xs) {
    if (auto why = wire::why_wrong_scheduled(x); !why.empty())
      return {ec::malformed, why};
    if (x.sender != xs.front().sender)
      return {ec::malformed, "the scheduled messages of a batch must have the same 'sender'"};
    if (auto wrong = check_message(x); wrong != ec::none)
      return wrong;
  }
  return ec::none;
}

/// `end` is the seq behind all messages.
complaint check_member(const wire::member_state& x, seq_t end) {
  if (!normalize_name(x.user))
    return ec::bad_name;
  if (x.role > wire::room_role::owner || x.muted_until < 0 || x.newcomer_since < 0)
    return ec::malformed;
  if (x.stays.size() > limits::stays_per_member + 1)
    return over(limits::stays_per_member + 1, "stays of a member");
  if (x.hidden.size() > limits::hidden_per_member)
    return over(limits::hidden_per_member, "hidden messages of a member");
  for (seq_t before = 0; auto& stay : x.stays) {
    auto fits = stay.last == 0 ? &stay == &x.stays.back() && stay.first <= end
                               : stay.first <= stay.last && stay.last < end;
    if (!fits || stay.first <= std::exchange(before, stay.last))
      return {ec::malformed, "'stays' must be ordered, non-overlapping ranges of imported seqs"};
  }
  if (std::ranges::any_of(x.hidden, [end](seq_t seq) { return seq == 0 || seq >= end; }))
    return {ec::malformed, "'hidden' must contain the seqs of imported messages"};
  auto wrong = check_disappearing(x.disappearing);
  return wrong != ec::none ? wrong : check_data(x.data, limits::member_data_bytes);
}

complaint check_outline(const wire::import_batch& x) {
  if (int{bool{x.room}} + int{!x.key.empty()} + int{!x.users.empty()} != 1)
    return {ec::malformed,
            "exactly one of 'room', 'key' and 'users' must identify the conversation"};
  if (!x.key.empty() && !is_app_id(x.key))
    return over(limits::app_id_bytes, "bytes of UTF-8 in a key");
  if (!x.users.empty() && (x.users.size() != 2 || !x.bans.empty() || x.dissolved))
    return {ec::malformed,
            "a direct chat must have two 'users', and cannot have bans or be dissolved"};
  if (!x.key.empty() && x.head && x.head->orphaned)
    return {ec::malformed, "a room with a key is managed, and so cannot be 'orphaned'"};
  auto is_for_rooms = [](auto& y) {
    return y.pinned || (y.content.extra && y.content.extra->mention_all);
  };
  if (!x.users.empty() && std::ranges::any_of(x.messages, is_for_rooms))
    return {ec::malformed, "a direct chat cannot have 'pinned' or 'mention_all'"};
  if (!x.messages.empty() && (!x.members.empty() || !x.bans.empty() || !x.scheduled.empty()))
    return {ec::malformed,
            "members, bans and 'scheduled' must be in separate batches after the messages"};
  for (size_t i = 1; i < x.messages.size(); ++i)
    if (x.messages[i].continues != 0)
      return {ec::malformed, "only the first message of a batch can have 'continues'"};
  auto records = x.messages.size() + x.members.size() + x.bans.size();
  for (auto& message : x.messages)
    records += message.reactions.size() + message.ballots.size();
  if (records > limits::import_records)
    return over(limits::import_records,
                "messages, reactions, ballots, members and bans in a batch");
  return check_request(wire::invite{{}, x.users});
}

} // namespace

complaint check_import(const wire::import_batch& x) {
  auto result = first_of({check_outline(x), check_scheduled(x.scheduled)});
  auto check_each = [&result](auto& records, auto check) {
    for (auto at = records.begin(); at != records.end() && result == ec::none; ++at)
      result = check(*at);
  };
  if (x.head && result == ec::none)
    result = check_head(*x.head, !x.users.empty());
  check_each(x.messages, check_message);
  check_each(x.members, [&x](auto& member) { return check_member(member, x.start); });
  check_each(x.bans, [](auto& ban) {
    return check_request(wire::expel{{}, {ban.user}, ban.until, ban.reason});
  });
  return result;
}

} // namespace parley::core
