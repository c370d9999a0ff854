#include "actors/core/web/api/policy_calls.hpp"

#include "actors/core/session/request_check.hpp"
#include "actors/core/web/api/route_handlers.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/json.hpp"
#include "schema/json/request.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/policy.hpp"
#include "schema/room_presets.hpp"

#include <memory>

namespace parley::core {

namespace {

void read_word_list(http_call& x, const std::shared_ptr<std::string>& lines) {
  x.next_part([&x, lines](const body_part& part) {
    *lines += part.bytes;
    if (lines->size() > limits::word_list_bytes)
      return x.refuse(ec::too_large, "at most " + std::to_string(limits::word_list_bytes)
                                       + " bytes in a word list");
    if (!part.last)
      return read_word_list(x, lines);
    x.arguments()["lines"] = *lines;
    ask_request(x);
  });
}

void read_cases(http_call& x, size_t reads) {
  x.ask("cases", x.arguments(), [&x, reads](const wire::server_body& said) {
    auto& page = std::get<wire::cases_page>(said);
    if (!page.cases.empty() || page.next.empty() || reads == limits::reads_per_listing)
      return x.reply(said);
    x.arguments()["page"] = to_hex(page.next);
    read_cases(x, reads + 1);
  });
}

} // namespace

/// A roster that is malformed makes no room.
void put_roster(http_call& x) {
  auto set_and_show = [&x](bool existed) {
    x.ask("set_roster", x.arguments(), [&x, existed](const wire::server_body&) {
      x.ask(
        "get_room", {{"room", x.arguments()["room"]}},
        [&x, existed](const wire::server_body& said) { x.reply_as(existed ? 200 : 201, said); });
    });
  };
  auto key = x.marked_parameter("room", room_key_mark);
  if (key.empty())
    return set_and_show(true);
  auto bytes = wire::read_request(1, "set_roster", x.arguments(), x.by());
  auto request = wire::decode_client(bytes);
  if (auto wrong = request ? check_request(request->body) : ec::too_large; wrong != ec::none)
    return x.refuse(wrong.code, wrong.text);
  auto& roster = std::get<wire::set_roster>(request->body);
  nlohmann::json room{{"key", key}, {"title", roster.title}};
  for (auto name : {"type", "access", "tags", "data", "directory"})
    if (x.arguments().contains(name))
      room[name] = x.arguments()[name];
  x.ask("create_room", room, [set_and_show](const wire::server_body& made) {
    set_and_show(std::get<wire::change>(made).repeated);
  });
}

void put_settings(http_call& x) {
  x.ask("settings", nlohmann::json::object(), [&x](const wire::server_body& now) {
    auto wanted = wire::to_json(now).value;
    wanted.update(x.arguments());
    x.ask("put_settings", wanted, [&x](const wire::server_body& said) { x.reply(said); });
  });
}

/// On the wire, false and an empty text look like an omitted field, so `without` names them.
void put_room_type(http_call& x) {
  auto& asked = x.arguments();
  auto is_off = [](const nlohmann::json& y) {
    return y == false || (y.is_string() && y.get_ref<const std::string&>().empty());
  };
  for (auto field : preset_fields)
    if (auto at = asked.find(field); at != asked.end() && is_off(*at))
      asked["without"].push_back(field);
  ask_request(x);
}

void put_word_list(http_call& x) {
  read_word_list(x, std::make_shared<std::string>());
}

void get_word_list(http_call& x) {
  x.ask(x.way().member, x.arguments(), [&x](const wire::server_body& said) {
    http_answer answer{200, {{"Content-Type", "text/plain; charset=utf-8"}}};
    answer.body = std::get<wire::listed_words>(said).lines;
    x.reply(std::move(answer));
  });
}

void list_some_cases(http_call& x) {
  read_cases(x, 1);
}

} // namespace parley::core
