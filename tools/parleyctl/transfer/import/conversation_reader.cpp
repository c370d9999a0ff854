#include "tools/parleyctl/transfer/import/conversation_reader.hpp"

#include "schema/client/imported_additions.hpp"
#include "schema/client/moved_state.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/text.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/rich.hpp"
#include "schema/limits/rooms.hpp"
#include "tools/parleyctl/transfer/import/addition_fields.hpp"

#include <algorithm>
#include <utility>

namespace parley::ctl::transfer {

namespace {

constexpr auto scheduled_come_last =
  "scheduled messages must come last in their conversation, and those of one sender must be "
  "consecutive";

} // namespace

conversation_reader::conversation_reader(const head_line& head)
    : is_direct_(!head.name.users.empty()), is_live_(head.head.live), parties_(head.name.users),
      shared_(head.head.shared_from), shared_from_(head.shared_from),
      shared_after_(head.shared_after), created_(head.head.time), last_time_(created_) {
  mix({.head = std::make_shared<const wire::conversation_head>(head.head),
       .dissolved = head.dissolved},
      shared_from_.value_or("") + "\n" + shared_after_.value_or(""));
}

void conversation_reader::mix(wire::import_batch part, std::string_view more) {
  has_moved_state_ = has_moved_state_ || wire::has_moved_state(part);
  part.fingerprint = fingerprint_;
  fingerprint_ = digest_of(more, wire::encode(wire::client_frame{0, std::move(part)}).bytes());
}

seq_range conversation_reader::seqs_of(const char* field, const std::string& id) const {
  auto found = ids_.find(id);
  if (!found)
    wire::refuse_value(field, "the id of an earlier message of this conversation", id);
  return *found;
}

seq_t conversation_reader::shared_from() const {
  auto id = shared_from_ ? shared_from_ : shared_after_;
  if (!id)
    return shared_;
  auto found = ids_.find(*id);
  if (!found)
    wire::refuse_value(shared_from_ ? "shared_from" : "shared_after",
                       "the id of a message of this room", *id);
  return shared_from_ ? found->first : found->last + 1;
}

// -- messages -------------------------------------------------------------------------------

/// One wrong time makes one wrong line, not all that follow.
time_us conversation_reader::read_time(wire::fields& in) {
  in.require("time");
  auto time = get_time(in, "time");
  if (auto before = std::exchange(last_time_, time); time < before)
    throw wire::bad_json{"'time' is " + wire::to_timestamp(time) + ", but "
                         + (end_ == start() ? "the conversation begins at "
                                            : "messages must come oldest first, and the "
                                              "one before has ")
                         + wire::to_timestamp(before)};
  if (created_ == 0)
    created_ = time;
  return time;
}

/// Counts the next message in the thread of a root, and returns the seq of that.
seq_t conversation_reader::count_reply(const std::string& root) {
  auto seq = seqs_of("thread", root).first;
  if (std::ranges::binary_search(replies_, seq))
    wire::refuse_value("thread", "the id of a message that is not a reply itself", root);
  check_limit("a thread", ++thread_sizes_[seq], limits::replies_per_thread, "replies");
  replies_.push_back(end_);
  return seq;
}

message_line conversation_reader::read_message(wire::fields& in) {
  auto id = get_message_id(in, "id");
  message_line result;
  try {
    if (is_live_)
      throw wire::bad_json{"a live room stores no messages"};
    if (!people_.empty())
      throw wire::bad_json{"messages must come before the members and bans of their conversation"};
    if (!scheduled_.empty())
      throw wire::bad_json{scheduled_come_last};
    auto time = read_time(in);
    result = read_message_line(in);
    result.time = time;
    if (result.deleted && (in.has("reply_to") || in.has("thread")))
      throw wire::bad_json{"a deleted message cannot have 'reply_to' or 'thread'"};
    if (auto target = get_message_id(in, "reply_to"))
      result.extra.reply_to = seqs_of("reply_to", *target).first;
    if (auto root = get_message_id(in, "thread"))
      result.extra.thread = count_reply(*root);
    if (!result.deleted)
      read_additions(in, result);
    if (is_direct_ && (result.pinned || result.extra.mention_all))
      throw wire::bad_json{"a direct chat cannot have 'pinned' or 'mention_all'"};
    if (result.pinned)
      check_limit("a room", ++pins_, limits::pins_per_room, "pinned messages");
    in.end();
  } catch (const wire::bad_json&) {
    if (id) // Lines that refer to this one are not wrong.
      ids_.add(*id, {end_, end_});
    ++end_;
    throw;
  }
  result.seq = std::exchange(end_, end_ + result.seqs());
  if (result.edited)
    edited_.push_back(result.seq);
  if (id && !ids_.add(*id, {result.seq, end_ - 1}))
    wire::refuse_value("id", "an id that no other message of this conversation has", *id);
  std::string paths;
  for (auto path : result.paths)
    paths.append(paths.empty() ? "" : "\n").append(path);
  mix({.messages = {result.for_batch()}}, paths);
  return result;
}

message_line conversation_reader::read_scheduled(wire::fields& in) {
  if (is_live_)
    throw wire::bad_json{"a live room has no scheduled messages"};
  auto result = read_message_line(in);
  in.require("time");
  result.time = get_time(in, "time");
  if (auto target = get_message_id(in, "reply_to"))
    result.extra.reply_to = seqs_of("reply_to", *target).first;
  if (auto root = get_message_id(in, "thread"))
    result.extra.thread = seqs_of("thread", *root).first;
  read_additions(in, result);
  in.end();
  if (auto why = wire::why_wrong_scheduled(result.for_batch()); !why.empty())
    throw wire::bad_json{why};
  auto count = ++scheduled_[std::string{result.sender}];
  if (std::exchange(scheduling_, result.sender) != result.sender && count > 1)
    throw wire::bad_json{scheduled_come_last};
  check_limit("a sender", count, limits::scheduled_per_conversation, "scheduled messages");
  wire::message stored{{}, 0, 0, result.time, {}, result.sender, {}, 0, result.for_batch().content};
  scheduled_bytes_ =
    (count > 1 ? scheduled_bytes_ : 0) + wire::encode_answer(0, stored).size_bytes();
  check_limit("a sender", scheduled_bytes_, limits::imported_scheduled_bytes,
              "bytes of scheduled messages");
  mix({.scheduled = {result.for_batch()}});
  return result;
}

// -- members --------------------------------------------------------------------------------

wire::stay conversation_reader::read_stay(wire::fields& in) const {
  wire::stay result{1, 0};
  if (in.has("first") && in.has("after"))
    throw wire::bad_json{"'first' and 'after' cannot be used together"};
  if (auto id = get_message_id(in, "first"))
    result.first = seqs_of("first", *id).first;
  if (auto id = get_message_id(in, "after"))
    result.first = seqs_of("after", *id).last + 1;
  if (!is_direct_ && in.has("last") && in.value("last") == false)
    result.last = start() - 1; // The event with which the room begins.
  else if (auto id = get_message_id(in, "last"))
    result.last = seqs_of("last", *id).last;
  in.end();
  return result;
}

void conversation_reader::read_stays(wire::fields& in, wire::member_state& out) const {
  for (auto& one : in.list("stays")) {
    auto stay = read_stay(one);
    auto follows =
      out.stays.empty() || (out.stays.back().last != 0 && out.stays.back().last < stay.first);
    if (!follows || (stay.last != 0 && stay.last < stay.first))
      throw wire::bad_json{"'stays' must be in order and must not overlap, and only the last "
                           "one may lack 'last'"};
    out.stays.push_back(stay);
  }
  check_limit("a member", out.stays.size(), limits::stays_per_member + 1, "stays");
  if (out.stays.empty() && in.has("stays")) // To the node, no stays would mean all messages.
    out.stays.push_back({end_, 0});
}

seq_t conversation_reader::read_unread_from(wire::fields& in) const {
  if (!in.has("read") || in.value("read") == true)
    return 0;
  auto from =
    in.value("read") == false ? start() : seqs_of("read", *get_message_id(in, "read")).last + 1;
  return from == end_ ? 0 : from;
}

std::vector<seq_t> conversation_reader::read_hidden(wire::fields& in) const {
  std::vector<seq_t> result;
  if (!in.has("hidden"))
    return result;
  if (!in.value("hidden").is_array())
    in.refuse("hidden", "a list of ids of messages");
  for (auto& id : in.value("hidden")) {
    auto seq = seqs_of("hidden", message_id("hidden", id)).first;
    result.push_back(seq);
    if (std::ranges::binary_search(edited_, seq)) // The edit has the text, too.
      result.push_back(seq + 1);
  }
  check_limit("a member", result.size(), limits::hidden_per_member, "hidden messages");
  return result;
}

void conversation_reader::note_person(std::string_view user, bool is_ban, bool is_current) {
  if (!scheduled_.empty())
    throw wire::bad_json{scheduled_come_last};
  auto& known = people_[std::string{user}];
  if (std::exchange(is_ban ? known.is_banned : known.has_member_line, true))
    throw wire::bad_json{std::string{user} + " has such a line in this conversation already"};
  known.is_current = known.is_current || is_current;
  if (known.is_banned && known.is_current)
    throw wire::bad_json{std::string{user} + " is banned, and so needs 'stays' that have ended"};
}

wire::member_state conversation_reader::read_member(wire::fields& in) {
  wire::member_state result{.user = need_user(in, "user")};
  if (is_direct_ && std::ranges::count(parties_, result.user) == 0)
    in.refuse("user", "one of the two 'users' of the direct chat");
  read_stays(in, result);
  result.unread_from = read_unread_from(in);
  result.hidden = read_hidden(in);
  result.unlisted = in.get<bool>("unlisted");
  if (!is_direct_) {
    result.role = in.get<wire::room_role>("role");
    result.app_role = get_rights_name(in, "app_role");
    result.muted_until = get_end(in, "muted_until");
    result.data = get_data(in, limits::member_data_bytes);
    result.removed = in.get<bool>("removed");
    result.senior = in.get<bool>("senior");
    result.newcomer_since = get_time(in, "newcomer_since");
  } else {
    result.disappearing = read_disappearing(in);
  }
  in.end();
  note_person(result.user, false, result.stays.empty() || result.stays.back().last == 0);
  check_limit("a room", ++members_, limits::members_per_room, "members");
  mix({.members = {result}});
  return result;
}

wire::imported_ban conversation_reader::read_ban(wire::fields& in) {
  if (is_direct_)
    throw wire::bad_json{"a direct chat has no bans; write a line of the type block"};
  auto result = read_ban_line(in);
  note_person(result.user, true, false);
  check_limit("a room", ++bans_, limits::outsiders_per_room, "bans");
  mix({.bans = {result}});
  return result;
}

} // namespace parley::ctl::transfer
