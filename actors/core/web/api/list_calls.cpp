#include "actors/core/web/api/list_calls.hpp"

#include "actors/core/web/http_call.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <memory>
#include <string>

namespace parley::core {

namespace {

using json = nlohmann::json;

struct full_page {
  std::string (*id_of)(const json& row); ///< Returns the `page` that goes on behind the row.
  size_t wanted = 0;
  size_t reads = 0;
  json rows = json::array();
};

/// Reads one row more than is wanted, to know whether there is a next page.
void fill_page(http_call& x, const std::shared_ptr<full_page>& page) {
  x.arguments()["limit"] = page->reads++ == 0 ? page->wanted + 1 : limits::page_rows;
  x.ask(x.way().member, x.arguments(), [&x, page](const wire::server_body& said) {
    auto [list, part] = wire::to_json(said);
    auto& rows = page->rows;
    for (auto& row : part[list])
      rows.push_back(std::move(row));
    if (rows.size() > page->wanted) {
      rows.get_ref<json::array_t&>().resize(page->wanted);
      part["next"] = page->id_of(rows.back());
    } else if (part.contains("next") && page->reads < limits::reads_per_listing) {
      x.arguments()["page"] = part["next"];
      return fill_page(x, page);
    }
    part[list] = std::move(rows);
    x.compress_if_page(said);
    x.reply(200, part);
  });
}

void list_all(http_call& x, std::string (*id_of)(const json&)) {
  auto limit = std::min<uint64_t>(x.take_number("limit"), limits::page_rows);
  fill_page(x,
            std::make_shared<full_page>(full_page{id_of, limit == 0 ? limits::page_rows : limit}));
}

/// Returns the `page` that goes on behind these messages, or an empty text at the end.
std::string next_of(const wire::history_page& page, bool forward) {
  if (!page.more || page.records.empty())
    return {};
  frame bytes{forward ? page.records.back() : page.records.front()};
  auto stored = wire::decode_server(bytes);
  auto last = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  return last == nullptr ? "" : (forward ? "after." : "before.") + std::to_string(last->seq);
}

void reply_messages(http_call& x, const wire::history_page& page, bool forward) {
  auto out = x.writer("more");
  out.object([&] {
    wire::write_members(out, page);
    if (auto next = next_of(page, forward); !next.empty())
      out.key("next").string(next);
  });
  x.reply_json(200, std::move(out));
}

} // namespace

void read_messages(http_call& x) {
  auto& asked = x.arguments();
  if (auto page = x.take_text("page"); !page.empty()) {
    if (!page.starts_with("before.") && !page.starts_with("after."))
      wire::refuse_value("page", "the 'next' of an answer", page);
    auto dot = page.find('.');
    asked[page.substr(0, dot)] = page.substr(dot + 1);
  }
  auto forward = asked.contains("after");
  auto after = std::min(x.take_number("after"), UINT64_MAX - 1);
  auto before = x.take_number("before");
  if (forward)
    asked["from"] = after + 1;
  if (before > 1)
    asked["to"] = before - 1;
  asked["back"] = !forward;
  if (!asked.contains("limit"))
    asked["limit"] = 50;
  asked.emplace("shared", true);
  x.ask("history", asked, [&x, forward, nothing = before == 1](const wire::server_body& said) {
    auto page = std::get<wire::history_page>(said);
    if (nothing)
      page.records.clear();
    x.compress_if_page(said);
    reply_messages(x, page, forward);
  });
}

void list_own_conversations(http_call& x) {
  x.arguments().emplace("by_sort_time", true);
  x.ask("conversations", x.arguments(), [&x](const wire::server_body& said) { x.reply(said); });
}

void list_all_accounts(http_call& x) {
  list_all(x, [](const json& row) { return in_hex(user_of(row["name"].get<std::string>())); });
}

void list_all_rooms(http_call& x) {
  list_all(x, [](const json& row) { return row["room"].get<std::string>(); });
}

} // namespace parley::core
