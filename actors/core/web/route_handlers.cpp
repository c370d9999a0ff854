#include "actors/core/web/route_handlers.hpp"

#include "actors/core/web/http_call.hpp"
#include "schema/json/json.hpp"
#include "schema/limits.hpp"

#include <algorithm>
#include <charconv>
#include <memory>
#include <vector>

namespace parley::core {

namespace {

using json = nlohmann::json;

/// The number of a parameter, or 0; takes it out.
uint64_t take_number(json& from, const char* name) {
  uint64_t result = 0;
  if (auto at = from.find(name); at != from.end() && at->is_string()) {
    auto& text = at->get_ref<const std::string&>();
    std::from_chars(text.data(), text.data() + text.size(), result);
  }
  from.erase(name);
  return result;
}

struct changes {
  std::vector<std::string> left;
  json done = json::array();
  json same; ///< What all of the requests have.
};

void change_next(http_call& x, const std::shared_ptr<changes>& all) {
  auto name = all->left.front();
  all->left.erase(all->left.begin());
  auto fields = all->same;
  fields[name] = x.arguments()[name];
  x.try_to(x.way().member, fields, [&x, all, name](const wire::server_body& said) {
    auto refused = std::get_if<wire::error>(&said);
    if (refused != nullptr && refused->code != ec::unchanged)
      return x.refuse(*refused, {{"done", all->done}});
    all->done.push_back(name);
    if (all->left.empty())
      x.reply(said);
    else
      change_next(x, all);
  });
}

} // namespace

void ask_request(http_call& x) {
  x.try_to(x.way().member, x.arguments(), [&x](const wire::server_body& said) { x.reply(said); });
}

void change_each(http_call& x) {
  auto all = std::make_shared<changes>();
  all->same = x.arguments();
  for (auto& field : fields_in(x.way().body))
    if (all->same.erase(field.name) != 0)
      all->left.push_back(field.name);
  if (all->left.empty())
    return x.refuse(ec::malformed, "there is nothing to change");
  change_next(x, all);
}

/// `page` is "before" or "after" and a number, as the answer before said.
void read_messages(http_call& x) {
  auto& asked = x.arguments();
  if (auto page = asked.value("page", std::string{}); !page.empty()) {
    auto at = page.find('.');
    if (at == std::string::npos)
      return x.refuse(ec::malformed, "'page' is what an answer called 'next'");
    asked[page.substr(0, at)] = page.substr(at + 1);
  }
  asked.erase("page");
  auto forward = asked.contains("after");
  auto after = take_number(asked, "after");
  auto before = take_number(asked, "before");
  if (forward)
    asked["from"] = after + 1;
  if (before > 1)
    asked["to"] = before - 1;
  asked["back"] = !forward;
  if (!asked.contains("limit"))
    asked["limit"] = 50;
  x.ask("history", asked, [&x, forward, nothing = before == 1](const wire::server_body& said) {
    auto page = wire::to_json(said).value;
    auto& messages = page["messages"];
    if (nothing)
      messages = json::array();
    if (page["more"].get<bool>() && !messages.empty()) {
      auto& last = forward ? messages.back() : messages.front();
      page["next"] = (forward ? "after." : "before.") + std::to_string(last["seq"].get<seq_t>());
    }
    page.erase("more");
    x.reply(200, std::move(page));
  });
}

/// For all, or with ?for=me for who asks.
void take_message_back(http_call& x) {
  auto& asked = x.arguments();
  auto whom = asked.value("for", std::string{"all"});
  if (whom != "all" && whom != "me")
    return x.refuse(ec::malformed, "'for' is all or me");
  asked.erase("for");
  if (whom == "all") {
    asked["change"] = "recall";
    return x.ask("revise", asked, [&x](const wire::server_body&) { x.reply(204); });
  }
  auto conversation = asked["conversation"];
  uint64_t seq = take_number(asked, "target");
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
    result = {{"to", all->to[i]}};
    if (auto refused = std::get_if<wire::error>(&said))
      result["code"] = name_of(refused->code);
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
    return x.refuse(ec::malformed, "'to' is a list of users, as in [\"@ada\"]");
  if (to.size() > limits::names_per_request)
    return x.refuse(ec::too_large, "a message goes to up to "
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

namespace {

/// The two parts of a profile change together: what is not said stays as it was.
void change_shown(http_call& x) {
  x.ask("profile", json::object(), [&x](const wire::server_body& said) {
    auto& asked = x.arguments();
    auto now = wire::to_json(said).value;
    json fields;
    for (auto name : {"display_name", "avatar"})
      fields[name] = asked.contains(name) ? asked[name] : now[name];
    x.ask("set_profile", fields, [&x](const wire::server_body&) {
      x.ask("profile", json::object(), [&x](const wire::server_body& after) { x.reply(after); });
    });
  });
}

} // namespace

void change_profile(http_call& x) {
  auto& asked = x.arguments();
  auto shown = asked.contains("display_name") || asked.contains("avatar");
  if (!asked.contains("visibility")) {
    if (!shown)
      return x.refuse(ec::malformed, "there is nothing to change");
    return change_shown(x);
  }
  x.ask("set_presence", {{"visibility", asked["visibility"]}},
        [&x, shown](const wire::server_body&) {
          if (shown)
            change_shown(x);
          else
            x.ask("profile", json::object(), [&x](const wire::server_body& y) { x.reply(y); });
        });
}

void close_account(http_call& x) {
  x.ask("close_account", x.arguments(), [&x](const wire::server_body&) {
    x.reply(202, {{"remains",
                   {"a hash of the name", "what other people wrote", "evidence in reports",
                    "the audit log", "older backups"}}});
  });
}

void show_health(http_call& x) {
  auto& healthy = x.rules().healthy;
  x.reply(!healthy || healthy() ? 200 : 503);
}

void show_readiness(http_call& x) {
  auto& ready = x.rules().ready;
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
    x.reply(200, std::move(result));
  });
}

/// The node that leads the user's inbox comes first. An empty list means: stay.
void show_way(http_call& x) {
  auto user = x.arguments().value("user", std::string{});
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
