#include "node/http/operator_calls.hpp"

#include "actors/audit.hpp"
#include "actors/core/web/http_status.hpp"
#include "node/ask_node.hpp"
#include "schema/identity.hpp"
#include "schema/json/admin.hpp"
#include "schema/json/facts.hpp"
#include "schema/json/fields.hpp"
#include "schema/text/utc.hpp"

#include <chrono>
#include <optional>
#include <stdexcept>
#include <utility>
#include <variant>

namespace parley {

namespace {

core::http_answer problem(ec code, std::string_view text) {
  auto status = code == ec::conflict ? 409 : core::http_status_of(code);
  return core::http_answer::problem(status, name_of(code), text);
}

core::http_answer in_json(unsigned status, const nlohmann::json& x) {
  return {status,
          {{"Content-Type", "application/json"}, {"Cache-Control", "no-store"}},
          x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)};
}

std::chrono::microseconds steady_now() {
  using namespace std::chrono;
  return duration_cast<microseconds>(steady_clock::now().time_since_epoch());
}

core::http_answer answer_to_command(const admin::give_command& x, const facts& found) {
  if (is_any<lock_account, disconnect_devices, reset_password>(x.what))
    return {204};
  if (is_any<erase_messages, erase_file, erase_user>(x.what))
    return in_json(202, facts_json({{"erasure", name_of_erasure(x)}}));
  auto change = std::get_if<change_webhook>(&x.what);
  auto adds = change != nullptr && change->what == change_webhook::verb::add;
  return in_json(adds ? 201 : 200, facts_json(found));
}

core::http_answer answer_to(const admin::request_body& asked, const frame& bytes) {
  auto body = admin::decode_reply(bytes).value_or(admin::reply{}).body;
  if (auto error = std::get_if<admin::error>(&body))
    return problem(error->code, error->text);
  auto relayed = std::get_if<admin::at_nodes>(&asked);
  auto answers = std::get_if<admin::node_answers>(&body);
  if (relayed != nullptr && answers != nullptr && relayed->nodes.size() == 1)
    return answer_to(admin::decode_request(relayed->request)->body, answers->items.front().reply);
  auto given = std::get_if<admin::give_command>(&asked);
  if (auto found = std::get_if<facts>(&body); found != nullptr && given != nullptr)
    return answer_to_command(*given, *found);
  auto json = reply_json(body);
  return json.is_null() ? problem(ec::internal, text_of(ec::internal)) : in_json(200, json);
}

core::http_answer refuse_host() {
  return core::http_answer::problem(421, name_of(ec::forbidden),
                                    "without TLS the dashboard is only for 127.0.0.1 or localhost");
}

core::http_answer refuse_key(const operator_call& x) {
  audit("event=admin-refused from={} reason=wrong-key", x.peer);
  return core::http_answer::problem(
    401, name_of(ec::wrong_credentials),
    "this needs the key in DATA-DIR/admin.key or an operator's key; the key in moderator.key is "
    "enough for cases, and an API key for webhooks");
}

core::http_answer refuse_expired_key(const operator_call& x, std::string_view text) {
  audit("event=admin-refused from={} reason=expired-key", x.peer);
  return problem(ec::token_expired, text);
}

/// The webhook that an API key adds does not get what the key writes, unless it says otherwise.
void leave_out_own(admin::request_body& asked, const std::string& api_key) {
  auto given = std::get_if<admin::give_command>(&asked);
  auto change = given != nullptr ? std::get_if<change_webhook>(&given->what) : nullptr;
  if (change == nullptr || change->what != change_webhook::verb::add || change->values.before_send
      || (change->sets & change_webhook::own_key) != 0)
    return;
  change->values.own_key = api_key;
  change->sets |= change_webhook::own_key;
}

struct unresolved_name : std::runtime_error {
  explicit unresolved_name(const admin::error& x)
      : runtime_error(std::string{x.text}), code(x.code) {
    // nop
  }

  ec code;
};

/// The caller's rights are checked for the request that has the names. They throw unresolved_name.
admin::operator_names names_for(const admin_endpoint_ptr& endpoint, const std::string& peer) {
  return admin::operator_names{[&endpoint, &peer](user_id to, std::string_view text) {
    auto bytes = ask_node(endpoint, admin::give_command{to, resolve_name{std::string{text}}},
                          {peer, admin::key_kind::full});
    auto reply = admin::decode_reply(bytes);
    auto error = std::get_if<admin::error>(&reply->body);
    if (error != nullptr && error->code != ec::unknown_user)
      throw unresolved_name{*error};
    return error == nullptr ? std::optional{admin::name_in(std::get<facts>(reply->body))}
                            : std::nullopt;
  }};
}

} // namespace

operator_calls::operator_calls(admin_endpoint_ptr endpoint, handler dev_routes)
    : endpoint_(std::move(endpoint)), dev_routes_(std::move(dev_routes)) {
  // nop
}

std::variant<operator_calls::caller, core::http_answer>
operator_calls::identify(const call& x) const {
  if (x.key.starts_with(api_key_mark))
    return identify_service(x);
  auto is_session = x.key.starts_with(dashboard_sessions::token_mark);
  if (is_session && !x.is_own_host)
    return refuse_host();
  auto key =
    is_session ? endpoint_->dashboard.key_of(x.key, steady_now()) : from_hex(x.key).value_or("");
  auto known = endpoint_->dir->settings_known(); // First, for they may come at any moment.
  auto who = endpoint_->identify(key, x.peer);
  if (auto expired = who ? status{} : endpoint_->check_expiry(key); !expired.ok())
    return refuse_expired_key(x, expired.text);
  if (!who)
    return known.ok() || key.empty() ? refuse_key(x) : problem(known.code, known.text);
  return caller{*std::move(who), std::move(key)};
}

std::variant<operator_calls::caller, core::http_answer>
operator_calls::identify_service(const call& x) const {
  auto rest = std::string_view{x.key}.substr(api_key_mark.size());
  auto tilde = std::min(rest.find('~'), rest.size());
  auto service = normalize_name(rest.substr(0, tilde));
  auto token = tilde == rest.size() ? std::nullopt : from_hex(rest.substr(tilde + 1));
  if (!service || !token)
    return refuse_key(x);
  auto bytes = ask_node(endpoint_, admin::give_command{*service, check_key{*std::move(token)}},
                        {x.peer, admin::key_kind::full});
  auto reply = admin::decode_reply(bytes);
  auto error = std::get_if<admin::error>(&reply->body);
  if (error != nullptr && error->code == ec::token_expired)
    return refuse_expired_key(x, "the API key has expired");
  if (error != nullptr)
    return retry_after(error->code) ? problem(error->code, error->text) : refuse_key(x);
  auto& found = std::get<facts>(reply->body);
  if ((std::get<int64_t>(found.at(1).value) & scope::webhooks) == 0)
    return problem(ec::forbidden, x.path.starts_with("webhooks")
                                    ? "this API key lacks the scope webhooks"
                                    : "on this port, an API key can only manage webhooks");
  return caller{
    {x.peer, admin::key_kind::api, *service + "/" + std::get<std::string>(found.at(0).value)}};
}

/// Throws wire::bad_json.
core::http_answer operator_calls::trade_code(const call& x) const {
  if (!x.is_own_host)
    return refuse_host();
  auto body = wire::parse_json(x.body);
  auto code = body.is_object() && body["code"].is_string() ? body["code"].get<std::string>() : "";
  auto token = endpoint_->dashboard.trade(code, steady_now());
  if (token)
    return in_json(201, {{"token", *token}});
  audit("event=admin-refused from={} reason=wrong-code", x.peer);
  return core::http_answer::problem(401, name_of(ec::wrong_credentials),
                                    "this link was already used or has expired: run parleyctl "
                                    "dashboard");
}

core::http_answer operator_calls::answer_about_session(const call& x, const caller& by) const {
  if (x.method == "GET")
    return in_json(200, {{"key", admin::word_of(by.who.key)},
                         {"name", by.who.name},
                         {"node", endpoint_->dir->self.value}});
  endpoint_->dashboard.end(x.key);
  return {204};
}

core::http_answer operator_calls::answer(const call& x) const {
  auto is_of_session = x.path == "dashboard/session";
  if (is_of_session && x.method == "POST")
    return trade_code(x);
  auto known = identify(x);
  if (auto refusal = std::get_if<core::http_answer>(&known))
    return std::move(*refusal);
  auto& by = std::get<caller>(known);
  if (is_of_session && (x.method == "GET" || x.method == "DELETE")) {
    auto why = admin::why_not(by.who.key, admin::open_dashboard{});
    return why.empty() ? answer_about_session(x, by) : problem(ec::forbidden, why);
  }
  if (dev_routes_ && x.path.starts_with("dev/"))
    return by.who.key == admin::key_kind::full ? dev_routes_(x)
                                               : problem(ec::forbidden, "this needs admin.key");
  std::optional<admin::request_body> asked;
  try {
    asked = read_operator_call(x, wall_clock(), names_for(endpoint_, x.peer));
  } catch (const unresolved_name& why) {
    return problem(why.code, why.what());
  }
  if (!asked)
    return core::http_answer::problem(404, name_of(ec::unsupported),
                                      "the operator's port has no " + x.method + " /v1/" + x.path);
  leave_out_own(*asked, by.who.key == admin::key_kind::api ? by.who.name : "");
  return answer_to(*asked, ask_node(endpoint_, *asked, by.who, by.key));
}

} // namespace parley
