#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/client_side.hpp"
#include "schema/json/growing.hpp"
#include "schema/json/safety.hpp"
#include "schema/json/times.hpp"
#include "schema/json/words.hpp"

#include <array>
#include <string>

// Requests as a client writes them.

namespace parley::wire {

namespace {

std::string place_of(const send& x) {
  return x.user.empty() ? in_hex(x.conversation) : "@" + std::string{x.user};
}

nlohmann::json cursors_json(const std::vector<cursor>& xs) {
  auto result = nlohmann::json::array();
  for (auto& x : xs)
    result.push_back({{"conversation", in_hex(x.conversation)}, {"seq", x.seq}});
  return result;
}

nlohmann::json login_json(const login& x) {
  nlohmann::json result{{"name", x.name}, {"kind", name_of(x.kind)}, {"label", x.label}};
  if (!x.jwt.empty())
    result["jwt"] = x.jwt;
  else if (!x.token.empty())
    result["token"] = to_hex(x.token);
  else
    result["password"] = x.password;
  if (!x.device.empty())
    result["device"] = x.device;
  if (x.temporary)
    result["temporary"] = true;
  return result;
}

/// Behind the row `after`; nothing for the first page.
template <class Id>
nlohmann::json page_json(Id after, uint32_t limit) {
  nlohmann::json result{{"limit", limit}};
  if (after)
    result["page"] = in_hex(after);
  return result;
}

template <size_t N, class Enum>
std::string_view word(const std::array<std::string_view, N>& words, Enum x) {
  return words.at(static_cast<size_t>(x));
}

struct request_json {
  template <class T>
  named_json operator()(const T& x) const {
    if constexpr (requires { safety_json(x); })
      return safety_json(x);
    if constexpr (requires { growing_json(x); })
      return growing_json(x);
    return {"none", nlohmann::json::object()};
  }

  named_json operator()(const hello& x) const {
    return {"hello", {{"version", x.version}, {"agent", x.agent}, {"user", x.user}}};
  }

  named_json operator()(const register_account& x) const {
    return {"register", {{"name", x.name}, {"password", x.password}}};
  }

  named_json operator()(const login& x) const {
    auto result = login_json(x);
    result["resume"] = cursors_json(x.resume);
    return {"login", std::move(result)};
  }

  named_json operator()(const quiet_login& x) const {
    return {"quiet_login", login_json(x)};
  }

  named_json operator()(const logout&) const {
    return {"logout", nlohmann::json::object()};
  }

  named_json operator()(const change_password& x) const {
    return {"change_password", {{"old", x.old_password}, {"new", x.new_password}}};
  }

  named_json operator()(const revoke& x) const {
    if (x.others)
      return {"revoke", {{"others", true}}};
    auto devices = nlohmann::json::array();
    for (auto id : x.devices)
      devices.push_back(in_hex(id));
    return {"revoke", {{"devices", devices}}};
  }

  named_json operator()(const act_for& x) const {
    return {"act_for", {{"name", x.name}}};
  }

  named_json operator()(const close_account& x) const {
    return {"close_account", {{"name", x.name}}};
  }

  named_json operator()(const list_accounts& x) const {
    return {"accounts", page_json(x.after, x.limit)};
  }

  named_json operator()(const list_rooms& x) const {
    return {"rooms", page_json(x.after, x.limit)};
  }

  named_json operator()(const read_online_times& x) const {
    return {
      "online_times",
      {{"name", x.name}, {"since", time_in_request(x.since)}, {"until", time_in_request(x.until)}}};
  }

  named_json operator()(const read_notices& x) const {
    return {"notices", {{"feed", x.shard}, {"limit", x.limit}}};
  }

  named_json operator()(const confirm_notices& x) const {
    auto notices = nlohmann::json::array();
    for (auto& y : x.notices)
      notices.push_back({{"time", y.time},
                         {"user_id", in_hex(y.user)},
                         {"conversation", in_hex(y.conversation)},
                         {"seq", y.seq}});
    return {"confirm_notices", {{"notices", notices}}};
  }

  named_json operator()(const import_account& x) const {
    return {"import_account", {{"name", x.name}}};
  }

  named_json operator()(const prove& x) const {
    return {"prove",
            {{"name", x.name},
             {"token_name", std::to_string(x.token)},
             {"challenge", to_hex(x.challenge)}}};
  }

  named_json operator()(const send& x) const {
    nlohmann::json result{{"to", place_of(x)},
                          {"counter", std::to_string(x.counter)},
                          {"previous", std::to_string(x.previous)}};
    add_content(result, x.content);
    return {"send", std::move(result)};
  }

  named_json operator()(const revise& x) const {
    nlohmann::json result{{"conversation", in_hex(x.conversation)},
                          {"counter", std::to_string(x.counter)},
                          {"previous", std::to_string(x.previous)},
                          {"target", x.what.target},
                          {"change", name_of(x.what.kind)}};
    if (x.what.kind == revision_kind::edit)
      add_content(result, x.what.content);
    else if (x.what.kind != revision_kind::recall)
      result["reaction"] = x.what.reaction;
    return {"revise", std::move(result)};
  }

  named_json operator()(const ack& x) const {
    return {"ack", {{"cursors", cursors_json(x.cursors)}}};
  }

  named_json operator()(const read& x) const {
    return {"read", {{"conversation", in_hex(x.to.conversation)}, {"seq", x.to.seq}}};
  }

  named_json operator()(const typing& x) const {
    return {"typing", {{"conversation", in_hex(x.conversation)}}};
  }

  named_json operator()(const list_conversations& x) const {
    nlohmann::json result{{"which", name_of(x.which)}, {"limit", x.limit}};
    if (x.after)
      result["page"] = in_hex(x.after) + "." + std::to_string(x.active) + (x.pinned ? ".1" : ".0");
    return {"conversations", std::move(result)};
  }

  named_json operator()(const change_conversation& x) const {
    nlohmann::json result{{"conversation", in_hex(x.id)}};
    if (x.what == conversation_change::mute)
      result["muted_until"] = time_in_request(x.until);
    else
      result[x.what == conversation_change::pin ? "pinned" : "hidden"] = x.yes;
    return {"change_conversation", std::move(result)};
  }

  named_json operator()(const read_history& x) const {
    return {"history",
            {{"conversation", in_hex(x.conversation)},
             {"from", x.from},
             {"to", x.to},
             {"limit", x.limit},
             {"back", x.back},
             {"since", time_in_request(x.since)},
             {"until", time_in_request(x.until)}}};
  }

  named_json operator()(const search& x) const {
    return {"search",
            {{"conversation", in_hex(x.conversation)},
             {"text", x.text},
             {"before", x.before},
             {"limit", x.limit}}};
  }

  named_json operator()(const read_versions& x) const {
    return {"versions", {{"conversation", in_hex(x.conversation)}, {"seq", x.seq}}};
  }

  named_json operator()(const list_readers& x) const {
    auto result = page_json(x.after, x.limit);
    result["conversation"] = in_hex(x.conversation);
    result["seq"] = x.seq;
    return {"readers", std::move(result)};
  }

  named_json operator()(const hide& x) const {
    return {"hide", {{"conversation", in_hex(x.conversation)}, {"seqs", x.seqs}}};
  }

  named_json operator()(const put_file& x) const {
    return {"put_file",
            {{"sha256", to_hex(x.hash)},
             {"size", x.size},
             {"offset", x.offset},
             {"data", to_hex(x.data)}}};
  }

  named_json operator()(const get_file& x) const {
    return {"get_file",
            {{"conversation", in_hex(x.conversation)}, {"seq", x.seq}, {"offset", x.offset}}};
  }

  named_json operator()(const get_avatar& x) const {
    return {"get_avatar", {{"name", x.name}, {"sha256", to_hex(x.hash)}, {"offset", x.offset}}};
  }

  named_json operator()(const keep_file& x) const {
    return {"keep_file", {{"conversation", in_hex(x.conversation)}, {"seq", x.seq}}};
  }

  named_json operator()(const create_room& x) const {
    return {"create_room",
            {{"nonce", std::to_string(x.nonce)},
             {"title", x.title},
             {"members", x.members},
             {"access", name_of(x.entrance())},
             {"live", x.live}}};
  }

  named_json operator()(const change_room& x) const {
    nlohmann::json result{{"room", in_hex(x.room)}};
    switch (x.what) {
      case room_change::title:
        result["title"] = x.text;
        break;
      case room_change::announcement:
        result["announcement"] = x.text;
        break;
      case room_change::access:
        result["access"] = name_of(x.access);
        break;
      case room_change::quiet:
        result["quiet"] = x.quiet;
        break;
      case room_change::transfer:
        result["owner"] = x.text;
        break;
      case room_change::dissolve:
        result["dissolve"] = true;
        break;
      case room_change::keep:
        result["keep"] = {{"seconds", x.keep.seconds}, {"messages", x.keep.messages}};
        break;
      case room_change::claim:
        result["claim"] = true;
        break;
      case room_change::inviters:
        result["inviters"] = name_of(x.inviters);
        break;
      case room_change::slow:
        result["slow"] = x.seconds;
        break;
      case room_change::newcomers:
        result["newcomers"] = x.seconds;
        break;
    }
    return {"change_room", std::move(result)};
  }

  named_json operator()(const change_members& x) const {
    constexpr std::array<std::string_view, 6> changes{"ban", "unban", "", "", "approve", "refuse"};
    nlohmann::json result{{"room", in_hex(x.room)}, {"members", x.members}};
    if (x.what == member_change::role)
      result["role"] = name_of(x.role);
    else if (x.what == member_change::mute)
      result["muted_until"] = time_in_request(x.until);
    else
      result["change"] = word(changes, x.what);
    return {"change_members", std::move(result)};
  }

  named_json operator()(const invite& x) const {
    return {"invite", {{"room", in_hex(x.room)}, {"members", x.members}}};
  }

  named_json operator()(const kick& x) const {
    return {"kick", {{"room", in_hex(x.room)}, {"members", x.members}}};
  }

  named_json operator()(const join& x) const {
    return {"join", {{"room", in_hex(x.room)}}};
  }

  named_json operator()(const leave& x) const {
    return {"leave", {{"room", in_hex(x.room)}}};
  }

  named_json operator()(const list_members& x) const {
    auto result = page_json(x.after, x.limit);
    result["room"] = in_hex(x.room);
    result["which"] = name_of(x.which);
    return {"members", std::move(result)};
  }

  named_json operator()(const change_contact& x) const {
    constexpr std::array<std::string_view, 8> changes{"request", "withdraw", "accept",  "reject",
                                                      "remove",  "block",    "unblock", "remark"};
    return {"change_contact",
            {{"name", x.name}, {"change", word(changes, x.what)}, {"text", x.text}}};
  }

  named_json operator()(const list_contacts& x) const {
    auto result = page_json(x.after, x.limit);
    result["which"] = name_of(x.which);
    return {"contacts", std::move(result)};
  }

  named_json operator()(const set_presence& x) const {
    if (x.what == presence_change::visibility)
      return {"set_presence", {{"visibility", name_of(x.visibility)}}};
    return {"set_presence", {{"state", x.what == presence_change::away ? "away" : "active"}}};
  }

  named_json operator()(const ask_presence& x) const {
    return {"ask_presence", {{"names", x.names}, {"wish", name_of(x.wish)}}};
  }

  named_json operator()(const list_devices&) const {
    return {"devices", nlohmann::json::object()};
  }

  named_json operator()(const set_profile& x) const {
    return {"set_profile", {{"display_name", x.shown.display_name}, {"avatar", x.shown.avatar}}};
  }

  named_json operator()(const ask_profile& x) const {
    return {"profile", {{"name", x.name}}};
  }

  named_json operator()(const broadcast& x) const {
    nlohmann::json result{{"counter", std::to_string(x.counter)},
                          {"previous", std::to_string(x.previous)}};
    add_content(result, x.content);
    return {"broadcast", std::move(result)};
  }

  named_json operator()(const ping&) const {
    return {"ping", nlohmann::json::object()};
  }

  named_json operator()(const pong&) const {
    return {"pong", nlohmann::json::object()};
  }
};

} // namespace

named_json to_json(const client_body& x) {
  return std::visit(request_json{}, x);
}

} // namespace parley::wire
