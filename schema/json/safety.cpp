#include "schema/json/safety.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/times.hpp"
#include "schema/json/words.hpp"
#include "schema/limits.hpp"

#include <algorithm>
#include <array>

namespace parley::wire {

namespace {

/// By `privacy_change`.
constexpr std::array<std::string_view, 4> privacy_fields{"write", "add", "mention", "receipts"};

} // namespace

// -- privacy --------------------------------------------------------------------------------

client_body read_privacy_change(fields& in) {
  auto field = in.only_of({"write", "add", "mention", "receipts"});
  auto what =
    static_cast<privacy_change>(std::ranges::find(privacy_fields, field) - privacy_fields.begin());
  if (what == privacy_change::receipts)
    return set_privacy{what, audience::everybody, in.get<bool>(field)};
  return set_privacy{what, in.get<audience>(field)};
}

named_json safety_json(const set_privacy& x) {
  if (x.what == privacy_change::receipts)
    return {"set_privacy", {{"receipts", x.receipts}}};
  return {"set_privacy", {{privacy_fields.at(static_cast<size_t>(x.what)), name_of(x.who)}}};
}

named_json safety_json(const ask_privacy&) {
  return {"privacy", nlohmann::json::object()};
}

nlohmann::json to_json(const privacy& x) {
  return {{"write", name_of(x.write)},
          {"add", name_of(x.add)},
          {"mention", name_of(x.mention)},
          {"receipts", x.receipts}};
}

privacy read_privacy(fields& in) {
  return {in.get<audience>("write"), in.get<audience>("add"), in.get<audience>("mention"),
          in.get<bool>("receipts", true)};
}

// -- bans, and the log of a room --------------------------------------------------------------

client_body read_expel(fields& in) {
  return expel{in.need<conversation_id>("room"), in.need<std::vector<std::string_view>>("members"),
               in.get<time_us>("until"), in.get<std::string_view>("reason"),
               in.get<uint32_t>("wipe")};
}

named_json safety_json(const expel& x) {
  return {"expel",
          {{"room", in_hex(x.room)},
           {"members", x.members},
           {"until", time_in_request(x.until)},
           {"reason", x.reason},
           {"wipe", x.wipe}}};
}

named_json safety_json(const read_room_log& x) {
  return {"room_log", {{"room", in_hex(x.room)}, {"before", x.before}, {"limit", x.limit}}};
}

// -- links and invitations --------------------------------------------------------------------

/// Who makes one without a code gets a random one.
client_body read_links_change(fields& in) {
  change_links result{in.need<conversation_id>("room")};
  auto change = in.get<std::string_view>("change", "list");
  if (change == "make") {
    result.what = link_change::make;
    result.code = in.has("code") ? in.get_bytes("code")
                                 : in.keep(make_token().substr(0, limits::link_code_bytes));
    result.seconds = in.get<uint32_t>("seconds");
    result.uses = in.get<uint32_t>("uses");
  } else if (change == "revoke") {
    result.what = link_change::revoke;
    result.id = in.need<device_id>("link").value; // Both are 16 hexadecimal digits.
  } else if (change != "list") {
    in.refuse("change", "list, make or revoke");
  }
  return result;
}

named_json safety_json(const change_links& x) {
  nlohmann::json result{{"room", in_hex(x.room)}};
  if (x.what == link_change::make)
    result.update(
      {{"change", "make"}, {"code", to_hex(x.code)}, {"seconds", x.seconds}, {"uses", x.uses}});
  else if (x.what == link_change::revoke)
    result.update({{"change", "revoke"}, {"link", in_hex(x.id)}});
  return {"links", std::move(result)};
}

nlohmann::json to_json(const link& x) {
  nlohmann::json result{{"link", in_hex(x.id)},
                        {"by", x.by},
                        {"created", x.created},
                        {"until", x.until},
                        {"uses", x.uses}};
  if (!x.code.empty())
    result["code"] = to_hex(x.code);
  return result;
}

links read_links(fields& in) {
  links result{in.need<conversation_id>("room")};
  for (auto& x : in.list("links"))
    result.all.push_back({x.need<device_id>("link").value, x.get<std::string_view>("by"),
                          x.get<time_us>("created"), x.get<time_us>("until"),
                          x.get<uint32_t>("uses"), x.get_bytes("code")});
  return result;
}

named_json safety_json(const enter& x) {
  return {"enter", {{"room", in_hex(x.room)}, {"code", to_hex(x.code)}, {"look", x.look}}};
}

named_json safety_json(const list_invitations& x) {
  nlohmann::json result{{"limit", x.limit}};
  if (x.after)
    result["page"] = in_hex(x.after);
  return {"invitations", std::move(result)};
}

nlohmann::json to_json(const invitation& x) {
  return {{"room", in_hex(x.room)},
          {"title", x.title},
          {"by", x.by},
          {"until", x.until},
          {"members", x.members}};
}

invitation read_invitation(fields& in) {
  return {in.need<conversation_id>("room"), in.get<std::string_view>("title"),
          in.get<std::string_view>("by"), in.get<time_us>("until"), in.get<uint32_t>("members")};
}

// -- reports --------------------------------------------------------------------------------

client_body read_report(fields& in) {
  return report{in.get<conversation_id>("conversation"), in.get<std::vector<seq_t>>("seqs"),
                user_in(in, "user"), in.need<report_reason>("reason"),
                in.get<std::string_view>("text")};
}

named_json safety_json(const report& x) {
  nlohmann::json result{
    {"seqs", x.seqs}, {"user", x.user}, {"reason", name_of(x.reason)}, {"text", x.text}};
  if (x.conversation)
    result["conversation"] = in_hex(x.conversation);
  return {"report", std::move(result)};
}

named_json safety_json(const list_reports&) {
  return {"reports", nlohmann::json::object()};
}

nlohmann::json to_json(const report_made& x) {
  nlohmann::json result{
    {"time", x.time}, {"seq", x.seq}, {"user", x.user}, {"reason", name_of(x.reason)}};
  if (x.conversation)
    result["conversation"] = in_hex(x.conversation);
  return result;
}

reports read_reports(fields& in) {
  reports result;
  for (auto& x : in.list("reports"))
    result.all.push_back({x.get<time_us>("time"), x.get<conversation_id>("conversation"),
                          x.get<seq_t>("seq"), x.get<std::string_view>("user"),
                          x.get<report_reason>("reason")});
  return result;
}

} // namespace parley::wire
