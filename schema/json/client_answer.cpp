#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/client_side.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/growing.hpp"
#include "schema/json/safety.hpp"
#include "schema/json/words.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <iterator>
#include <utility>

// Answers as a client reads them. Fields that this side does not know are left alone.

namespace parley::wire {

namespace {

using names = std::vector<std::string_view>;

/// What views of an answer point to, besides its JSON.
struct answer_context {
  json_asker nobody{};
  json_context json{.by = nobody, .doubts_times = false};
  std::deque<frame> frames{}; ///< Of messages in it.
};

ec read_code(fields& in) {
  auto name = in.need<std::string_view>("code");
  for (int i = 0; i < static_cast<int>(ec::ec_count); ++i)
    if (parley::name_of(static_cast<ec>(i)) == name)
      return static_cast<ec>(i);
  return ec::internal;
}

error read_error(fields& in) {
  return {read_code(in), in.get<std::string_view>("text"), in.get<bool>("retryable"),
          in.get<uint32_t>("retry_after_ms")};
}

event read_event(fields& in) {
  event result{in.need<event_kind>("event_kind"), in.get<names>("members"),
               in.get<std::string_view>("text"),  in.get<time_us>("until"),
               in.get<room_role>("role"),         in.get<room_access>("access_kind")};
  result.seconds = in.get<uint32_t>("seconds");
  if (in.has("keep")) {
    auto keep = in.inner("keep");
    result.keep = {keep.get<uint64_t>("seconds"), keep.get<uint64_t>("messages")};
  }
  return result;
}

revision read_change(fields& in) {
  revision result{in.need<seq_t>("target"), in.need<revision_kind>("change")};
  if (result.kind == revision_kind::edit)
    result.content = read_content(in);
  result.reaction = in.get<std::string_view>("reaction");
  result.count = in.get<uint32_t>("count");
  result.message = in.get<seq_t>("message");
  return result;
}

message_body read_message_body(fields& in, answer_context& kept) {
  auto type = in.get<std::string_view>("type");
  if (type == "event")
    return read_event(in);
  if (type == "revision")
    return read_change(in);
  if (type == "tombstone")
    return tombstone{in.need<tombstone_kind>("why"), 0};
  if (!in.has("edited") && !in.has("reactions"))
    return read_content(in);
  revised result{read_content(in), in.get<seq_t>("edited")};
  if (in.has("reactions"))
    for (auto& [what, count] : in.object("reactions").items())
      result.reactions.push_back({kept.json.kept.emplace_back(what), count.get<uint32_t>()});
  if (in.has("reaction_records"))
    for (auto records = in.inner("reaction_records"); auto& x : result.reactions)
      x.record = records.get<seq_t>(x.what);
  return result;
}

message read_message(fields in, answer_context& kept) {
  message result{in.need<conversation_id>("conversation"),
                 in.get<seq_t>("seq"),
                 in.get<ordinal_t>("ordinal"),
                 in.get<time_us>("time"),
                 in.get<user_id>("sender_id"),
                 in.get<std::string_view>("sender"),
                 {},
                 0,
                 {}};
  if (in.has("client_id")) {
    auto id = in.inner("client_id");
    result.device = id.need<device_id>("device");
    result.counter = id.need<uint64_t>("counter");
  }
  result.body = read_message_body(in, kept);
  return result;
}

std::vector<std::string_view> read_messages(fields& in, answer_context& kept) {
  std::vector<std::string_view> result;
  for (auto& x : in.list("messages"))
    result.push_back(kept.frames.emplace_back(encode_answer(0, read_message(x, kept))).bytes());
  return result;
}

conversation read_conversation(fields in, answer_context& kept) {
  conversation result{in.need<conversation_id>("conversation"),
                      in.get<conversation_kind>("kind"),
                      in.get<std::string_view>("title"),
                      in.get<seq_t>("head"),
                      in.get<seq_t>("read"),
                      in.get<uint64_t>("unread"),
                      in.get<seq_t>("first_seq"),
                      in.get<seq_t>("last_seq"),
                      {},
                      in.get<uint32_t>("mentions"),
                      in.get<time_us>("active"),
                      in.get<bool>("pinned"),
                      in.get<time_us>("muted_until"),
                      in.get<bool>("hidden"),
                      in.get<bool>("trimmed"),
                      in.get<seq_t>("next")};
  if (in.has("last"))
    result.last =
      kept.frames.emplace_back(encode_answer(0, read_message(in.inner("last"), kept))).bytes();
  return result;
}

presence read_presence(fields in) {
  return {in.need<user_id>("user_id"), in.get<std::string_view>("name"),
          in.get<presence_state>("state"), in.get<time_us>("last_seen")};
}

contact read_contact(fields in) {
  return {in.need<user_id>("user_id"),
          in.get<std::string_view>("name"),
          in.get<contact_state>("state"),
          in.get<time_us>("since"),
          in.get<std::string_view>("greeting"),
          in.get<std::string_view>("remark"),
          in.get<bool>("blocked")};
}

members_page read_members(fields& in) {
  auto keep = in.inner("keep");
  members_page result{{},
                      in.get<uint32_t>("total"),
                      in.has("next"),
                      in.get<room_access>("access"),
                      in.get<bool>("quiet"),
                      in.get<std::string_view>("announcement"),
                      {keep.get<uint64_t>("seconds"), keep.get<uint64_t>("messages")},
                      in.get<std::string_view>("creator"),
                      in.get<std::string_view>("offered_to"),
                      in.get<room_role>("inviters"),
                      in.get<uint32_t>("slow"),
                      in.get<uint32_t>("newcomers")};
  for (auto& x : in.list("members")) {
    auto role = x.get<room_role>("role");
    result.members.push_back(
      {x.need<user_id>("user_id"), x.get<std::string_view>("name"), role == room_role::owner,
       x.get<seq_t>("delivered"), x.get<seq_t>("read"), role, x.get<time_us>("muted_until"),
       x.get<time_us>("since"), x.get<time_us>("until"), x.get<std::string_view>("reason")});
  }
  return result;
}

welcome read_welcome(fields& in) {
  return {in.get<uint32_t>("version"),         in.get<std::string_view>("agent"),
          in.get<uint32_t>("max_frame_bytes"), in.get<uint32_t>("max_text_bytes"),
          in.get<uint32_t>("credit_sends"),    in.get<uint32_t>("credit_bytes"),
          in.get<uint32_t>("ping_seconds"),    in.get<names>("nodes"),
          in.get<std::string_view>("home"),    in.get<names>("features"),
          in.get_bytes("deployment")};
}

device read_device(fields in) {
  return {in.need<device_id>("device"),
          in.get<device_kind>("kind"),
          in.get<std::string_view>("label"),
          in.get<time_us>("created"),
          in.get<time_us>("last_used"),
          in.get<time_us>("expires"),
          in.get<bool>("online"),
          in.get<bool>("current"),
          in.get<std::string_view>("address")};
}

notice read_notice(fields in) {
  return {{in.get<time_us>("time"), in.need<user_id>("user_id"),
           in.need<conversation_id>("conversation"), in.get<seq_t>("seq")},
          in.get<std::string_view>("user"),
          in.get<conversation_kind>("kind"),
          in.get<std::string_view>("title"),
          in.get<std::string_view>("sender"),
          in.get<uint64_t>("unread"),
          in.get<uint32_t>("mentions"),
          in.get<bool>("mentioned")};
}

readers_page read_readers(fields& in) {
  readers_page result{in.need<conversation_id>("conversation"),
                      in.get<seq_t>("seq"),
                      in.get<uint32_t>("members"),
                      in.get<uint32_t>("delivered"),
                      in.get<uint32_t>("read"),
                      {},
                      in.has("next")};
  for (auto name : in.get<names>("readers"))
    result.readers.push_back({user_of(std::string{name}), name});
  return result;
}

online_times read_times(fields& in) {
  online_times result;
  for (auto& x : in.list("sessions"))
    result.sessions.push_back({x.need<device_id>("device"), x.get<time_us>("start"),
                               x.get<time_us>("end"), x.get<bool>("online")});
  for (auto& x : in.list("days"))
    result.days.push_back({x.get<time_us>("day"), x.get<uint32_t>("seconds")});
  return result;
}

accounts_page read_accounts(fields& in) {
  accounts_page result{{}, in.get<user_id>("next")};
  for (auto& x : in.list("accounts")) {
    auto name = x.need<std::string_view>("name");
    result.accounts.push_back({user_of(std::string{name}), name, x.get<bool>("service"),
                               x.get<time_us>("created"), x.get<time_us>("last_seen"),
                               x.get<bool>("locked")});
  }
  return result;
}

rooms_page read_rooms(fields& in) {
  rooms_page result{{}, in.get<conversation_id>("next")};
  for (auto& x : in.list("rooms"))
    result.rooms.push_back({x.need<conversation_id>("room"), x.get<std::string_view>("title"),
                            x.get<time_us>("created"), x.get<room_access>("access"),
                            x.get<bool>("live"), x.get<bool>("dissolved")});
  return result;
}

using answer_reader = server_body (*)(fields& in, answer_context& kept);

constexpr std::pair<std::string_view, answer_reader> answers[]{
  {"message", [](fields& in, auto& kept) -> server_body { return read_message(in, kept); }},
  {"live",
   [](fields& in, auto& kept) -> server_body { return live_message{read_message(in, kept)}; }},
  {"sent",
   [](fields& in, auto&) -> server_body {
     return sent{in.need<conversation_id>("conversation"), in.get<seq_t>("seq"),
                 in.get<time_us>("time"), in.get<bool>("repeated")};
   }},
  {"done", [](fields&, auto&) -> server_body { return done{}; }},
  {"error", [](fields& in, auto&) -> server_body { return read_error(in); }},
  {"closing",
   [](fields& in, auto&) -> server_body {
     return closing{read_error(in), in.get<names>("elsewhere")};
   }},
  {"welcome", [](fields& in, auto&) -> server_body { return read_welcome(in); }},
  {"session",
   [](fields& in, auto&) -> server_body {
     return session{in.need<user_id>("user_id"), in.need<device_id>("device"),
                    in.get_bytes("token"), in.get<time_us>("time"), in.get_bytes("ticket_key")};
   }},
  {"conversations",
   [](fields& in, auto& kept) -> server_body {
     conversations_page page{{},
                             in.has("next"),
                             in.get<uint32_t>("total"),
                             in.get<uint64_t>("unread"),
                             in.get<uint64_t>("muted_unread"),
                             in.get<uint32_t>("mentions")};
     for (auto& x : in.list("conversations"))
       page.conversations.push_back(read_conversation(x, kept));
     return page;
   }},
  {"conversation",
   [](fields& in, auto& kept) -> server_body { return read_conversation(in, kept); }},
  {"history",
   [](fields& in, auto& kept) -> server_body {
     return history_page{in.need<conversation_id>("conversation"), in.get<seq_t>("head"),
                         read_messages(in, kept), in.get<bool>("more"), in.get<seq_t>("first")};
   }},
  {"found",
   [](fields& in, auto& kept) -> server_body {
     return found{in.need<conversation_id>("conversation"), read_messages(in, kept),
                  in.get<seq_t>("next")};
   }},
  {"versions",
   [](fields& in, auto& kept) -> server_body {
     return versions_page{in.need<conversation_id>("conversation"), in.get<seq_t>("seq"),
                          read_messages(in, kept)};
   }},
  {"change",
   [](fields& in, auto&) -> server_body {
     return change{in.need<conversation_id>("room"), in.get<seq_t>("seq"), in.get<bool>("pending"),
                   in.get<bool>("asked"), in.get<bool>("repeated")};
   }},
  {"members", [](fields& in, auto&) -> server_body { return read_members(in); }},
  {"receipt",
   [](fields& in, auto&) -> server_body {
     return receipt{in.need<conversation_id>("conversation"), in.need<user_id>("user_id"),
                    in.get<seq_t>("delivered"), in.get<seq_t>("read")};
   }},
  {"typing",
   [](fields& in, auto&) -> server_body {
     return typing{in.need<conversation_id>("conversation"), in.need<user_id>("user_id")};
   }},
  {"hidden",
   [](fields& in, auto&) -> server_body {
     return hidden{in.need<conversation_id>("conversation"), in.get<std::vector<seq_t>>("seqs")};
   }},
  {"dropped",
   [](fields& in, auto&) -> server_body {
     return dropped{in.need<conversation_id>("conversation"), in.get<uint64_t>("count")};
   }},
  {"file_state",
   [](fields& in, auto&) -> server_body {
     return file_state{in.get<uint64_t>("held"), in.get<bool>("stored")};
   }},
  {"file_piece",
   [](fields& in, auto&) -> server_body {
     return file_piece{in.get<uint64_t>("size"), in.get<uint64_t>("offset"), in.get_bytes("data")};
   }},
  {"contact", [](fields& in, auto&) -> server_body { return read_contact(in); }},
  {"contacts",
   [](fields& in, auto&) -> server_body {
     contacts_page page{{}, in.has("next"), in.get<uint32_t>("total")};
     for (auto& x : in.list("contacts"))
       page.contacts.push_back(read_contact(x));
     return page;
   }},
  {"presence", [](fields& in, auto&) -> server_body { return read_presence(in); }},
  {"presences",
   [](fields& in, auto&) -> server_body {
     presences result{{}, in.get<visibility>("visibility")};
     for (auto& x : in.list("presences"))
       result.found.push_back(read_presence(x));
     return result;
   }},
  {"presence_forgotten", [](fields&, auto&) -> server_body { return presence_forgotten{}; }},
  {"proof", [](fields& in, auto&) -> server_body { return proof{in.get_bytes("bytes")}; }},
  {"devices",
   [](fields& in, auto&) -> server_body {
     devices result;
     for (auto& x : in.list("devices"))
       result.all.push_back(read_device(x));
     return result;
   }},
  {"profile",
   [](fields& in, auto&) -> server_body {
     return user_profile{
       in.need<user_id>("user_id"),
       in.get<std::string_view>("name"),
       {in.get<std::string_view>("display_name"), in.get<std::string_view>("avatar")},
       in.get<bool>("service")};
   }},
  {"notices",
   [](fields& in, auto&) -> server_body {
     notices_page page;
     for (auto& x : in.list("notices"))
       page.notices.push_back(read_notice(x));
     return page;
   }},
  {"readers", [](fields& in, auto&) -> server_body { return read_readers(in); }},
  {"online_times", [](fields& in, auto&) -> server_body { return read_times(in); }},
  {"accounts", [](fields& in, auto&) -> server_body { return read_accounts(in); }},
  {"rooms", [](fields& in, auto&) -> server_body { return read_rooms(in); }},
  {"privacy", [](fields& in, auto&) -> server_body { return read_privacy(in); }},
  {"invitation", [](fields& in, auto&) -> server_body { return read_invitation(in); }},
  {"invitations",
   [](fields& in, auto&) -> server_body {
     invitations_page page{{}, in.has("next")};
     for (auto& x : in.list("invitations"))
       page.invitations.push_back(read_invitation(x));
     return page;
   }},
  {"links", [](fields& in, auto&) -> server_body { return read_links(in); }},
  {"room_log",
   [](fields& in, auto& kept) -> server_body {
     return room_log_page{in.need<conversation_id>("room"), read_messages(in, kept),
                          in.get<uint64_t>("next")};
   }},
  {"logged", [](fields& in, auto& kept) -> server_body { return logged{read_message(in, kept)}; }},
  {"device_added", [](fields& in, auto&) -> server_body { return device_added{read_device(in)}; }},
  {"reports", [](fields& in, auto&) -> server_body { return read_reports(in); }},
  {"grown", [](fields& in, auto&) -> server_body { return grown{in.get<uint32_t>("held")}; }},
  {"piece", [](fields& in, auto&) -> server_body { return read_piece(in); }},
  {"ping", [](fields&, auto&) -> server_body { return ping{}; }},
  {"pong", [](fields&, auto&) -> server_body { return pong{}; }},
};

} // namespace

frame read_answer(const nlohmann::json& x) {
  answer_context kept;
  fields all{x, kept.json};
  auto request = all.get<uint64_t>("id");
  for (auto& [member, read] : answers)
    if (all.has(member)) {
      auto in = all.inner(member);
      return encode(server_frame{request, read(in, kept)});
    }
  return encode(server_frame{request, unknown{}});
}

} // namespace parley::wire
