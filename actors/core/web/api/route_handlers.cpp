#include "actors/core/web/api/route_handlers.hpp"

#include "actors/core/session/keyed_rooms.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <memory>
#include <vector>

namespace parley::core {

namespace {

using json = nlohmann::json;

} // namespace

void ask_request(http_call& x) {
  x.try_to(x.way().member, x.arguments(), [&x](const wire::server_body& said) { x.reply(said); });
}

/// A request without `data` would remove the annotation.
void annotate_message(http_call& x) {
  if (!x.arguments().contains("data"))
    throw wire::bad_json{"'data' is missing"};
  ask_request(x);
}

/// Up to release 0.2.0 the key and the device named the room. If that room exists, this is a
/// repeat.
void create_room(http_call& x) {
  auto name = x.by().counter;
  auto create = [&x](uint64_t nonce) {
    x.arguments().emplace("nonce", nonce);
    ask_request(x);
  };
  if (!x.asked().field("idempotency-key"))
    return create(keyed_room_nonce(name));
  wire::list_members probe{room_conversation(x.by().self, x.device(), name), {}, 1};
  x.try_to(probe, [&x, create, name](const wire::server_body& said) {
    auto refused = std::get_if<wire::error>(&said);
    if (refused == nullptr || refused->code == ec::not_member)
      create(name);
    else if (refused->code == ec::unknown_conversation)
      create(keyed_room_nonce(name));
    else
      x.refuse(*refused);
  });
}

/// For all, or with ?for=me for who asks.
void take_message_back(http_call& x) {
  auto& asked = x.arguments();
  auto whom = asked.contains("for") ? x.take_text("for") : "all";
  if (whom != "all" && whom != "me")
    wire::refuse_value("for", "all or me", whom);
  if (whom == "all") {
    asked["change"] = "recall";
    return x.ask("revise", asked, [&x](const wire::server_body&) { x.reply(204); });
  }
  auto conversation = asked["conversation"];
  uint64_t seq = x.take_number("target");
  x.ask("hide", {{"conversation", conversation}, {"seqs", {seq}}},
        [&x](const wire::server_body&) { x.reply(204); });
}

// -- to many --------------------------------------------------------------------------------------

namespace {

/// The same message to several users, some at a time.
struct mailing {
  static constexpr size_t at_once = 64;

  json what;
  std::vector<json> to;
  size_t next = 0;
  size_t answered = 0;
  json results = json::array();
};

void mail_next(http_call& x, const std::shared_ptr<mailing>& all) {
  auto i = all->next++;
  auto fields = all->what;
  fields["to"] = all->to[i];
  x.try_to("send", fields, [&x, all, i](const wire::server_body& said) {
    auto& result = all->results[i];
    result = {{"to", x.as_written(all->to[i].get<std::string>())}};
    if (auto refused = std::get_if<wire::error>(&said))
      result.update({{"code", name_of(refused->code)}, {"reason", refused->text}});
    else
      result.update(wire::to_json(said).value);
    if (++all->answered == all->to.size())
      x.reply(200, {{"results", std::move(all->results)}});
    else if (all->next < all->to.size())
      mail_next(x, all);
  });
}

} // namespace

void send_to_many(http_call& x) {
  auto all = std::make_shared<mailing>();
  all->what = x.arguments();
  auto& to = all->what["to"];
  auto is_user = [](const json& y) { return y.is_string() && y.get<std::string>()[0] == '@'; };
  if (!to.is_array() || to.empty() || !std::all_of(to.begin(), to.end(), is_user))
    wire::refuse_value("to", R"(a list of users, as in ["@ada"])", to);
  if (to.size() > limits::names_per_request)
    return x.refuse(ec::too_large, "a message can be sent to at most "
                                     + std::to_string(limits::names_per_request)
                                     + " users at a time");
  for (auto& user : to)
    all->to.push_back(user);
  all->what.erase("to");
  all->results.get_ref<json::array_t&>().resize(all->to.size());
  for (size_t i = 0; i < std::min(mailing::at_once, all->to.size()); ++i)
    mail_next(x, all);
}

// -- accounts and the node ------------------------------------------------------------------------

void close_account(http_call& x) {
  x.ask("close_account", x.arguments(), [&x](const wire::server_body&) {
    x.reply(202, {{"remains",
                   {"a hash of the name", "what other people wrote", "evidence in reports",
                    "the audit trail", "the audit log", "the log of reads", "older backups"}}});
  });
}

void show_health(http_call& x) {
  auto& healthy = x.rules().healthy;
  x.reply(!healthy || healthy() ? 200 : 503);
}

void show_readiness(http_call& x) {
  auto& ready = x.arguments().contains("all") ? x.rules().all_ready : x.rules().ready;
  x.reply(!ready || ready() ? 200 : 503);
}

void show_chat(http_call& x) {
  auto& page = x.rules().chat;
  if (!page)
    return x.reply(http_answer::problem(404, "unsupported", "this node has no web chat"));
  auto& nodes = x.rules().nodes;
  x.reply(page->answer(x.asked(), nodes ? nodes() : std::vector<std::string>{}));
}

void show_library(http_call& x) {
  x.reply(x.rules().library.answer(x.asked()));
}

void show_sealed_library(http_call& x) {
  x.reply(x.rules().sealed_library.answer(x.asked()));
}

void show_schema(http_call& x) {
  x.reply(x.rules().schema.answer(x.asked()));
}

void show_limits(http_call& x) {
  x.ask("hello", json::object(), [&x](const wire::server_body& said) {
    auto all = wire::to_json(said).value;
    json result{{"agent", all["agent"]},
                {"features", all["features"]},
                {"max_text_bytes", all["max_text_bytes"]},
                {"max_body_bytes", limits::web_body_bytes},
                {"max_page", limits::page_rows},
                {"max_receivers", limits::names_per_request}};
    if (!x.rules().sign_in_url.empty())
      result["sign_in_url"] = x.rules().sign_in_url;
    if (!x.advice().empty()) // parleyctl check-web looks for it.
      result["advice"] = x.advice();
    x.reply(200, result);
  });
}

/// The node that leads the user's inbox comes first. An empty list means: stay.
void show_way(http_call& x) {
  auto user = x.take_text("user");
  if (user.starts_with('@'))
    user.erase(0, 1);
  x.ask("hello", {{"user", user}}, [&x](const wire::server_body& said) {
    auto all = wire::to_json(said).value;
    auto nodes = all["nodes"];
    auto is_here =
      all["home"].get<std::string>().empty() && !x.rules().address.empty() && !nodes.empty();
    if (is_here)
      nodes.insert(nodes.begin(), x.rules().address);
    x.reply(200, {{"nodes", nodes}});
  });
}

} // namespace parley::core
