#include "schema/json/request.hpp"

#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/growing.hpp"
#include "schema/json/safety.hpp"
#include "schema/json/words.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>
#include <utility>

namespace parley::wire {

namespace {

using names = std::vector<std::string_view>;

// -- what is in several requests --------------------------------------------------------------

uint64_t counter_in(fields& in) {
  return in.get<uint64_t>("counter", in.by().counter);
}

login read_login(fields& in) {
  login result{in.need<std::string_view>("name"), {}, {}, {}};
  auto what = in.only_of({"password", "token", "jwt"});
  result.password = in.get<std::string_view>("password");
  result.token = in.get_bytes("token");
  result.jwt = in.get<std::string_view>("jwt");
  if (what == "token" && result.token.empty())
    throw bad_json{"'token' is empty"};
  result.kind = in.get<device_kind>("kind");
  result.label = in.get<std::string_view>("label");
  result.device = in.get<std::string_view>("device");
  result.temporary = in.get<bool>("temporary");
  return result;
}

/// The places of a list, as in [{"conversation": .., "seq": ..}].
std::vector<cursor> read_cursors(fields& in, std::string_view field) {
  std::vector<cursor> result;
  for (auto& x : in.list(field)) {
    result.push_back({x.need<conversation_id>("conversation"), x.need<seq_t>("seq")});
    x.end();
  }
  return result;
}

/// `page` is what the answer before called `next`: "ID", or "ID.ACTIVE.PINNED" of conversations.
template <class Id>
Id page_in(fields& in) {
  return in.is_blank("page") ? Id{} : in.need<Id>("page");
}

/// Returns the bound of a list whose `next` is a number: `page`, or else `before`.
uint64_t before_in(fields& in) {
  auto before = in.get<uint64_t>("before");
  return in.is_blank("page") ? before : in.need<uint64_t>("page");
}

client_body read_conversations(fields& in) {
  list_conversations result;
  result.which = in.get<conversation_list>("which", conversation_list::shown);
  result.limit = in.get<uint32_t>("limit");
  auto page = in.get<std::string_view>("page");
  if (page.empty())
    return result;
  auto active = page.find('.');
  auto pinned = page.rfind('.');
  auto whole = active != std::string_view::npos && pinned > active
               && from_hex(page.substr(0, active), result.after);
  if (whole) {
    auto end = page.data() + pinned;
    whole = std::from_chars(page.data() + active + 1, end, result.active).ptr == end;
    result.pinned = page.substr(pinned + 1) == "1";
  }
  if (!whole)
    in.refuse("page", "the 'next' of an answer");
  return result;
}

// -- changes, each of which says one thing ------------------------------------------------------

client_body read_conversation_change(fields& in) {
  change_conversation result{in.need<conversation_id>("conversation")};
  auto what = in.only_of({"pinned", "muted_until", "hidden"});
  if (what == "muted_until") {
    result.what = conversation_change::mute;
    result.until = in.get<time_us>("muted_until");
  } else {
    result.what = what == "pinned" ? conversation_change::pin : conversation_change::hide;
    result.yes = in.get<bool>(what);
  }
  return result;
}

client_body read_room_change(fields& in) {
  change_room result{in.need<conversation_id>("room")};
  auto what = in.only_of({"title", "announcement", "access", "quiet", "owner", "dissolve", "keep",
                          "claim", "inviters", "slow", "newcomers"});
  if (what == "title" || what == "announcement") {
    result.what = what == "title" ? room_change::title : room_change::announcement;
    result.text = in.get<std::string_view>(what);
  } else if (what == "access") {
    result.what = room_change::access;
    result.access = in.get<room_access>("access");
  } else if (what == "quiet") {
    result.what = room_change::quiet;
    result.quiet = in.get<bool>("quiet");
  } else if (what == "owner") {
    result.what = room_change::transfer;
    result.text = user_in(in, "owner");
  } else if (what == "keep") {
    result.what = room_change::keep;
    auto keep = in.inner("keep");
    result.keep = {keep.get<uint64_t>("seconds"), keep.get<uint64_t>("messages")};
    keep.end();
  } else if (what == "inviters") {
    result.what = room_change::inviters;
    result.inviters = in.get<room_role>("inviters");
  } else if (what == "slow" || what == "newcomers") {
    result.what = what == "slow" ? room_change::slow : room_change::newcomers;
    result.seconds = in.get<uint32_t>(what);
  } else {
    result.what = what == "claim" ? room_change::claim : room_change::dissolve;
    if (!in.get<bool>(what))
      throw bad_json{"'" + std::string{what} + "' must be true, or be left out"};
  }
  return result;
}

client_body read_members_change(fields& in) {
  change_members result{in.need<conversation_id>("room"), in.need<names>("members")};
  constexpr std::array<std::string_view, 4> words{"ban", "unban", "approve", "refuse"};
  constexpr std::array changes{member_change::ban, member_change::unban, member_change::approve,
                               member_change::refuse};
  auto what = in.only_of({"change", "role", "muted_until"});
  if (what == "role") {
    result.what = member_change::role;
    result.role = in.get<room_role>("role");
  } else if (what == "muted_until") {
    result.what = member_change::mute;
    result.until = in.get<time_us>("muted_until");
  } else {
    auto at = std::find(words.begin(), words.end(), in.get<std::string_view>("change"));
    if (at == words.end())
      in.refuse("change", "ban, unban, approve or refuse");
    result.what = changes[static_cast<size_t>(at - words.begin())];
  }
  return result;
}

client_body read_contact_change(fields& in) {
  constexpr std::array<std::string_view, 8> words{"request", "withdraw", "accept",  "reject",
                                                  "remove",  "block",    "unblock", "remark"};
  auto word = in.need<std::string_view>("change");
  auto at = std::find(words.begin(), words.end(), word);
  if (at == words.end())
    in.refuse("change", "request, withdraw, accept, reject, remove, block, unblock or remark");
  return change_contact{user_in(in, "name"), static_cast<contact_change>(at - words.begin()),
                        in.get<std::string_view>("text")};
}

client_body read_presence_change(fields& in) {
  set_presence result;
  if (in.only_of({"state", "visibility"}) == "visibility") {
    result.what = presence_change::visibility;
    result.visibility = in.get<visibility>("visibility");
    return result;
  }
  auto state = in.get<std::string_view>("state");
  if (state != "active" && state != "away")
    in.refuse("state", "active or away");
  result.what = state == "away" ? presence_change::away : presence_change::active;
  return result;
}

client_body read_revision(fields& in) {
  constexpr std::array<std::string_view, 4> words{"edit", "recall", "react", "unreact"};
  auto counter = counter_in(in);
  revise result{
    in.need<conversation_id>("conversation"), counter, in.get<uint64_t>("previous"), {}};
  result.what.target = in.need<seq_t>("target");
  auto at = std::find(words.begin(), words.end(), in.need<std::string_view>("change"));
  if (at == words.end())
    in.refuse("change", "edit, recall, react or unreact");
  result.what.kind = static_cast<revision_kind>(at - words.begin());
  if (result.what.kind == revision_kind::edit)
    result.what.content = read_content(in);
  else if (result.what.kind != revision_kind::recall)
    result.what.reaction = in.need<std::string_view>("reaction");
  return result;
}

client_body read_send(fields& in) {
  send result;
  auto to = in.need<std::string_view>("to");
  if (to.starts_with('@'))
    result.user = to.substr(1);
  else
    result.conversation = in.need<conversation_id>("to");
  result.counter = counter_in(in);
  result.previous = in.get<uint64_t>("previous");
  result.content = read_content(in);
  return result;
}

/// A notice may come back as it was read, with all of its other fields.
client_body read_confirmation(fields& in) {
  confirm_notices result;
  for (auto& x : in.list("notices")) {
    // The node wrote this time, and it only names the notice.
    auto time = static_cast<time_us>(x.need<uint64_t>("time"));
    result.notices.push_back({time, x.need<user_id>("user_id"),
                              x.need<conversation_id>("conversation"), x.need<seq_t>("seq")});
  }
  return result;
}

client_body read_revocation(fields& in) {
  in.only_of({"devices", "others"});
  revoke result{{}, in.get<bool>("others")};
  for (auto id : in.get<std::vector<device_id>>("devices"))
    result.devices.push_back(id.value);
  return result;
}

// -- THE table ------------------------------------------------------------------------------------

using reader = client_body (*)(fields& in);

constexpr std::pair<std::string_view, reader> members[]{
  {"hello",
   [](fields& in) -> client_body {
     return hello{in.get<uint32_t>("version", protocol_version), in.get<std::string_view>("agent"),
                  in.get<std::string_view>("user")};
   }},
  {"register",
   [](fields& in) -> client_body {
     return register_account{in.need<std::string_view>("name"),
                             in.need<std::string_view>("password")};
   }},
  {"login",
   [](fields& in) -> client_body {
     auto result = read_login(in);
     result.resume = read_cursors(in, "resume");
     return result;
   }},
  {"quiet_login", [](fields& in) -> client_body { return quiet_login{read_login(in)}; }},
  {"prove",
   [](fields& in) -> client_body {
     return prove{in.need<std::string_view>("name"), in.need<uint64_t>("token_name"),
                  in.get_bytes("challenge")};
   }},
  {"act_for", [](fields& in) -> client_body { return act_for{user_in(in, "name")}; }},
  {"logout", [](fields&) -> client_body { return logout{}; }},
  {"change_password",
   [](fields& in) -> client_body {
     return change_password{in.need<std::string_view>("old"), in.need<std::string_view>("new")};
   }},
  {"import_account", [](fields& in) -> client_body { return import_account{user_in(in, "name")}; }},
  {"close_account", [](fields& in) -> client_body { return close_account{user_in(in, "name")}; }},
  {"send", read_send},
  {"revise", read_revision},
  {"grow", read_grow},
  {"growing", read_growing_request},
  {"broadcast",
   [](fields& in) -> client_body {
     auto counter = counter_in(in);
     return broadcast{counter, in.get<uint64_t>("previous"), read_content(in)};
   }},
  {"ack", [](fields& in) -> client_body { return ack{read_cursors(in, "cursors")}; }},
  {"read",
   [](fields& in) -> client_body {
     return read{{in.need<conversation_id>("conversation"), in.need<seq_t>("seq")}};
   }},
  {"typing",
   [](fields& in) -> client_body { return typing{in.need<conversation_id>("conversation"), {}}; }},
  {"conversations", read_conversations},
  {"change_conversation", read_conversation_change},
  {"history",
   [](fields& in) -> client_body {
     return read_history{in.need<conversation_id>("conversation"),
                         in.get<seq_t>("from"),
                         in.get<seq_t>("to"),
                         in.get<uint32_t>("limit"),
                         in.get<bool>("back"),
                         in.get<time_us>("since"),
                         in.get_end("until")};
   }},
  {"search",
   [](fields& in) -> client_body {
     return search{in.need<conversation_id>("conversation"), in.need<std::string_view>("text"),
                   before_in(in), in.get<uint32_t>("limit")};
   }},
  {"versions",
   [](fields& in) -> client_body {
     return read_versions{in.need<conversation_id>("conversation"), in.need<seq_t>("seq")};
   }},
  {"readers",
   [](fields& in) -> client_body {
     return list_readers{in.need<conversation_id>("conversation"), in.need<seq_t>("seq"),
                         page_in<user_id>(in), in.get<uint32_t>("limit")};
   }},
  {"hide",
   [](fields& in) -> client_body {
     return hide{in.need<conversation_id>("conversation"), in.need<std::vector<seq_t>>("seqs")};
   }},
  {"put_file",
   [](fields& in) -> client_body {
     return put_file{in.get_bytes("sha256"), in.need<uint64_t>("size"), in.get<uint64_t>("offset"),
                     in.get_bytes("data")};
   }},
  {"get_file",
   [](fields& in) -> client_body {
     return get_file{in.need<conversation_id>("conversation"), in.need<seq_t>("seq"),
                     in.get<uint64_t>("offset")};
   }},
  {"get_avatar",
   [](fields& in) -> client_body {
     return get_avatar{user_in(in, "name"), in.get_bytes("sha256"), in.get<uint64_t>("offset")};
   }},
  {"keep_file",
   [](fields& in) -> client_body {
     return keep_file{in.need<conversation_id>("conversation"), in.need<seq_t>("seq")};
   }},
  {"create_room",
   [](fields& in) -> client_body {
     return create_room{in.get<uint64_t>("nonce", in.by().counter),
                        in.need<std::string_view>("title"),
                        in.get<names>("members"),
                        false,
                        in.get<room_access>("access"),
                        in.get<bool>("live")};
   }},
  {"change_room", read_room_change},
  {"invite",
   [](fields& in) -> client_body {
     return invite{in.need<conversation_id>("room"), in.need<names>("members")};
   }},
  {"kick",
   [](fields& in) -> client_body {
     return kick{in.need<conversation_id>("room"), in.need<names>("members")};
   }},
  {"join", [](fields& in) -> client_body { return join{in.need<conversation_id>("room")}; }},
  {"leave", [](fields& in) -> client_body { return leave{in.need<conversation_id>("room")}; }},
  {"members",
   [](fields& in) -> client_body {
     return list_members{in.need<conversation_id>("room"), page_in<user_id>(in),
                         in.get<uint32_t>("limit"), in.get<member_list>("which")};
   }},
  {"change_members", read_members_change},
  {"change_contact", read_contact_change},
  {"contacts",
   [](fields& in) -> client_body {
     return list_contacts{page_in<user_id>(in), in.get<uint32_t>("limit"),
                          in.get<contact_list>("which")};
   }},
  {"set_presence", read_presence_change},
  {"ask_presence",
   [](fields& in) -> client_body {
     return ask_presence{in.need<names>("names"), in.get<presence_wish>("wish")};
   }},
  {"devices", [](fields&) -> client_body { return list_devices{}; }},
  {"revoke", read_revocation},
  {"set_profile",
   [](fields& in) -> client_body {
     return set_profile{
       {in.get<std::string_view>("display_name"), in.get<std::string_view>("avatar")}};
   }},
  {"profile", [](fields& in) -> client_body { return ask_profile{user_in(in, "name")}; }},
  {"online_times",
   [](fields& in) -> client_body {
     return read_online_times{user_in(in, "name"), in.get<time_us>("since"), in.get_end("until")};
   }},
  {"notices",
   [](fields& in) -> client_body {
     auto feed = in.get<uint32_t>("feed");
     if (feed >= shard_count)
       in.refuse("feed", "0 to 63");
     return read_notices{static_cast<uint8_t>(feed), in.get<uint32_t>("limit")};
   }},
  {"confirm_notices", read_confirmation},
  {"accounts",
   [](fields& in) -> client_body {
     return list_accounts{page_in<user_id>(in), in.get<uint32_t>("limit")};
   }},
  {"rooms",
   [](fields& in) -> client_body {
     return list_rooms{page_in<conversation_id>(in), in.get<uint32_t>("limit")};
   }},
  {"set_privacy", read_privacy_change},
  {"privacy", [](fields&) -> client_body { return ask_privacy{}; }},
  {"expel", read_expel},
  {"enter",
   [](fields& in) -> client_body {
     return enter{in.need<conversation_id>("room"), in.get_bytes("code"), in.get<bool>("look")};
   }},
  {"links", read_links_change},
  {"room_log",
   [](fields& in) -> client_body {
     return read_room_log{in.need<conversation_id>("room"), before_in(in),
                          in.get<uint32_t>("limit")};
   }},
  {"invitations",
   [](fields& in) -> client_body {
     return list_invitations{page_in<conversation_id>(in), in.get<uint32_t>("limit")};
   }},
  {"report", read_report},
  {"reports", [](fields&) -> client_body { return list_reports{}; }},
  {"ping", [](fields&) -> client_body { return ping{}; }},
  {"pong", [](fields&) -> client_body { return pong{}; }},
};

} // namespace

frame read_request(uint64_t number, std::string_view member, const nlohmann::json& given,
                   const json_asker& by) {
  auto at = std::find_if(std::begin(members), std::end(members),
                         [member](const auto& x) { return x.first == member; });
  if (at == std::end(members))
    throw bad_json{"'" + std::string{member} + "' is no request"};
  json_context context{by};
  if (!given.is_object())
    refuse_value(member, "an object", given);
  fields in{given, context};
  auto body = at->second(in);
  in.end();
  return encode(client_frame{number, std::move(body)});
}

std::vector<std::string_view> request_members() {
  std::vector<std::string_view> result;
  for (auto& [name, read] : members)
    result.push_back(name);
  return result;
}

} // namespace parley::wire
