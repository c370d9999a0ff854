#include "node/http/webhook_routes.hpp"

#include "schema/id_text.hpp"

#include <charconv>

namespace parley {

namespace {

using webhook_command = std::optional<command_body>;

std::vector<std::string> words_in(wire::fields& in, std::string_view name) {
  auto all = in.get<std::vector<std::string_view>>(name);
  return {all.begin(), all.end()};
}

/// Whether it is the first of the two.
bool read_choice(wire::fields& in, const std::string& name, const std::string& one,
                 const std::string& other) {
  auto word = in.get<std::string_view>(name, other);
  if (word != one && word != other)
    throw wire::bad_json{"'" + name + "' is '" + one + "' or '" + other + "'"};
  return word == one;
}

change_webhook read_values(change_webhook::verb what, webhook_id id, wire::fields& in) {
  change_webhook result{what, {.id = id}};
  for (auto [name, bit] : {std::pair{"url", change_webhook::url},
                           {"events", change_webhook::events},
                           {"rooms", change_webhook::rooms},
                           {"users", change_webhook::users},
                           {"kinds", change_webhook::kinds},
                           {"content", change_webhook::content},
                           {"own_key", change_webhook::own_key},
                           {"state", change_webhook::off},
                           {"fail", change_webhook::fails_open},
                           {"timeout_ms", change_webhook::timeout},
                           {"tags", change_webhook::tags},
                           {"with", change_webhook::with},
                           {"tenant", change_webhook::tenant}})
    result.sets |= in.has(name) ? bit : 0;
  auto& x = result.values;
  x.url = in.get<std::string_view>("url");
  x.events = words_in(in, "events");
  for (auto& text : words_in(in, "rooms"))
    if (!from_hex(text, x.rooms.emplace_back()))
      throw wire::bad_json{"'rooms' must contain ids of 32 hexadecimal digits, or key:KEY"};
  x.users = words_in(in, "users");
  x.kinds = words_in(in, "kinds");
  x.content = in.get<bool>("content");
  x.own_key = in.get<std::string_view>("own_key");
  x.off = read_choice(in, "state", "off", "on");
  x.before_send = what == change_webhook::verb::add && in.get<bool>("before_send");
  x.fails_open = read_choice(in, "fail", "open", "closed");
  x.timeout_ms = in.get<uint32_t>("timeout_ms");
  x.pull = what == change_webhook::verb::add && in.get<bool>("pull");
  x.tags = words_in(in, "tags");
  x.with = words_in(in, "with");
  x.tenant = in.get<std::string_view>("tenant");
  return result;
}

/// `route` is the method, and what follows the id in the path.
webhook_command read_for_one(const std::string& route, webhook_id id, wire::fields& in,
                             time_us now) {
  using verb = change_webhook::verb;
  if (route == "GET")
    return show_webhooks{id};
  if (route == "PATCH")
    return read_values(verb::change, id, in);
  if (route == "DELETE")
    return change_webhook{verb::remove, {.id = id}};
  if (route == "POST/secret")
    return change_webhook{verb::renew_secret, {.id = id}};
  if (route == "POST/replay")
    return change_webhook{verb::replay,
                          {.id = id, .replay_since = std::min(in.need<time_us>("since"), now)}};
  if (route == "POST/test")
    return ask_dispatcher{ask_dispatcher::verb::test, id};
  if (route == "GET/failed" || route == "POST/resend")
    return dead_letters{id, route == "POST/resend"};
  return std::nullopt;
}

webhook_command read_webhook_command(std::string_view method, const std::vector<std::string>& path,
                                     wire::fields& in, time_us now) {
  if (path.size() == 1 && method == "GET")
    return show_webhooks{};
  if (path.size() == 1)
    return method == "POST" ? webhook_command{read_values(change_webhook::verb::add, {}, in)}
                            : std::nullopt;
  webhook_id id;
  auto end = path[1].data() + path[1].size();
  if (std::from_chars(path[1].data(), end, id.value).ptr != end || !id || path.size() > 3)
    return std::nullopt;
  return read_for_one(std::string{method} + (path.size() > 2 ? "/" + path[2] : ""), id, in, now);
}

} // namespace

std::optional<admin::request_body> read_webhook_call(std::string_view method,
                                                     const std::vector<std::string>& path,
                                                     wire::fields& in, time_us now) {
  auto what = read_webhook_command(method, path, in, now);
  if (!what)
    return std::nullopt;
  return admin::give_command{admin::every_shard{}, *std::move(what)};
}

} // namespace parley
