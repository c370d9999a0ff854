#include "actors/core/web/api/policy_calls.hpp"

#include "actors/core/web/api/route_handlers.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/identity.hpp"
#include "schema/json/json.hpp"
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
