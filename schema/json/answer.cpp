#include "schema/client.json.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/client_side.hpp"

// Answers and pushes: the shapes that client.capnp leaves to be written by hand, and the frames.

namespace parley::wire {

using nlohmann::json;

// -- shapes -----------------------------------------------------------------------------------

void write_next_page(json_writer& out, const conversations_page& x) {
  if (!x.more || x.conversations.empty())
    return;
  auto& last = x.conversations.back();
  write_value(out, "next",
              list_page_text(last.id, x.by_sort_time ? last.sort_time : last.active, last.pinned,
                             x.by_sort_time));
}

void write_next_page(json_writer& out, const members_page& x) {
  if (x.more && !x.members.empty())
    write_value(out, "next", x.members.back().user);
}

void write_next_page(json_writer& out, const readers_page& x) {
  if (x.more && !x.readers.empty())
    write_value(out, "next", x.readers.back().user);
}

void write_next_page(json_writer& out, const reactions_page& x) {
  if (x.more && !x.reactions.empty())
    write_value(out, "next", x.reactions.back().user);
}

void write_next_page(json_writer& out, const contacts_page& x) {
  if (x.more && !x.contacts.empty())
    write_value(out, "next", x.contacts.back().user);
}

void write_next_page(json_writer& out, const invitations_page& x) {
  if (x.more && !x.invitations.empty())
    write_value(out, "next", x.invitations.back().room);
}

template <class Page>
void read_next_page(fields& in, Page& x) {
  x.more = in.has("next");
}

void write_retry_advice(json_writer& out, const error& x) {
  if (x.retryable)
    write_value(out, "retry_after_ms", x.retry_after_ms);
}

void read_retry_advice(fields& in, error& x) {
  read_value(in, "retry_after_ms", x.retry_after_ms);
}

void write_elsewhere(json_writer& out, const closing& x) {
  write_value(out, "elsewhere", x.elsewhere);
}

void read_elsewhere(fields& in, closing& x) {
  read_value(in, "elsewhere", x.elsewhere);
}

void write_session_length(json_writer& out, const online_session& x) {
  write_value(out, "seconds", (x.end - x.start) / 1'000'000);
}

void read_session_length(fields&, online_session&) {}

void write_id_of_name(json_writer&, const account&) {}

void read_id_of_name(fields&, account& x) {
  x.user = user_of(x.name);
}

void write_owner_of_role(json_writer&, const member&) {}

void read_owner_of_role(fields&, member& x) {
  x.owner = x.role == room_role::owner;
}

void write_avatar_address(json_writer& out, const auto& x) {
  if (out.style.addresses != nullptr)
    if (auto address = out.style.addresses->of_avatar(x.name, x.shown.avatar); !address.empty())
      write_value(out, "avatar_url", address);
}

void read_avatar_address(fields&, auto&) {}

// -- single values ----------------------------------------------------------------------------

#define PARLEY_TO_JSON(plain, Struct) \
  json to_json(const plain& x) { \
    return tree_of<in_json::Struct>(x); \
  }

PARLEY_TO_JSON(contact, Contact)
PARLEY_TO_JSON(content, Content)
PARLEY_TO_JSON(conversation, Conversation)
PARLEY_TO_JSON(device, Device)
PARLEY_TO_JSON(error, Error)
PARLEY_TO_JSON(invitation, Invitation)
PARLEY_TO_JSON(link, Link)
PARLEY_TO_JSON(member, Member)
PARLEY_TO_JSON(message, Message)
PARLEY_TO_JSON(notice, Notice)
PARLEY_TO_JSON(online_day, OnlineDay)
PARLEY_TO_JSON(online_session, OnlineSession)
PARLEY_TO_JSON(piece, Piece)
PARLEY_TO_JSON(presence, Presence)
PARLEY_TO_JSON(privacy, Privacy)
PARLEY_TO_JSON(report_made, Report)
PARLEY_TO_JSON(reactor, Reactor)
PARLEY_TO_JSON(thread, Thread)
PARLEY_TO_JSON(user_profile, Profile)

#undef PARLEY_TO_JSON

// -- frames -----------------------------------------------------------------------------------

std::string_view member_of(const server_body& x) {
  auto member = in_json::ServerFrame::members[x.index()];
  return member.empty() ? "unknown" : member;
}

void write_members(json_writer& out, const server_body& x) {
  in_json::ServerFrame::write(out, x);
}

void write_batches(json_writer& out, const feed_batches& x) {
  write_objects<in_json::FeedBatch>(out, "batches", x.batches);
}

named_json to_json(const server_body& x) {
  return {member_of(x), tree_of<in_json::ServerFrame>(x)};
}

frame read_answer(const json& x) {
  json_asker nobody;
  json_context context{.by = nobody, .is_request = false};
  fields all{x, context};
  server_frame result{all.get<uint64_t>("id"), unknown{}};
  auto& members = in_json::ServerFrame::members;
  auto at = std::ranges::find_if(members, [&all](auto y) { return !y.empty() && all.has(y); });
  if (at != std::end(members)) {
    auto in = all.inner(*at);
    in_json::ServerFrame::read(static_cast<size_t>(at - members), in, result.body);
  }
  return encode(result);
}

} // namespace parley::wire
