#include "node/http/operator_calls.hpp"

#include "actors/audit.hpp"
#include "actors/core/web/http_status.hpp"
#include "actors/spawn.hpp"
#include "schema/identity.hpp"
#include "schema/json/facts.hpp"
#include "schema/json/fields.hpp"

#include <caf/scoped_actor.hpp>

#include <chrono>
#include <optional>
#include <utility>
#include <variant>

namespace parley {

namespace {

core::http_answer problem(ec code, std::string_view text) {
  auto status = code == ec::conflict ? 409 : core::http_status_of(code);
  return core::http_answer::problem(status, name_of(code), text);
}

core::http_answer in_json(unsigned status, const facts& x) {
  return {status,
          {{"Content-Type", "application/json"}, {"Cache-Control", "no-store"}},
          facts_json(x).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)};
}

core::http_answer answer_to(const admin::request_body& asked, const facts& found) {
  auto given = std::get_if<admin::give_command>(&asked);
  if (given != nullptr && !travels(given->what))
    return {204};
  auto change = given != nullptr ? std::get_if<change_webhook>(&given->what) : nullptr;
  if (change != nullptr && change->what == change_webhook::verb::add)
    return in_json(201, found);
  if (given == nullptr || !is_any<erase_messages, erase_file, erase_user>(given->what))
    return in_json(200, found);
  return in_json(202, {{"erasure", name_of_erasure(*given)}});
}

core::http_answer refuse_key(const operator_call& x) {
  audit("event=admin-refused from={} reason=wrong-key", x.peer);
  return core::http_answer::problem(401, name_of(ec::wrong_credentials),
                                    "this needs the key in DATA-DIR/admin.key, or for cases that "
                                    "in moderator.key, or for webhooks an API key");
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

} // namespace

operator_calls::operator_calls(caf::actor_system& system, admin_endpoint_ptr endpoint)
    : system_(system), endpoint_(std::move(endpoint)) {
  // nop
}

std::variant<operator_calls::caller, core::http_answer>
operator_calls::identify(const call& x) const {
  if (x.key.starts_with(api_key_mark))
    return identify_service(x);
  auto key = endpoint_->keys().kind_of(from_hex(x.key).value_or(""));
  if (!key || key == admin::key_kind::viewer)
    return refuse_key(x);
  return caller{*key};
}

std::variant<operator_calls::caller, core::http_answer>
operator_calls::identify_service(const call& x) const {
  auto rest = std::string_view{x.key}.substr(api_key_mark.size());
  auto tilde = std::min(rest.find('~'), rest.size());
  auto service = normalize_name(rest.substr(0, tilde));
  auto token = tilde == rest.size() ? std::nullopt : from_hex(rest.substr(tilde + 1));
  if (!service || !token)
    return refuse_key(x);
  auto bytes = ask(admin::give_command{*service, check_key{*std::move(token)}}, x, {});
  auto reply = admin::decode_reply(bytes);
  if (auto error = std::get_if<admin::error>(&reply->body))
    return retry_after(error->code) ? problem(error->code, error->text) : refuse_key(x);
  auto& found = std::get<facts>(reply->body);
  if ((std::get<int64_t>(found.at(1).value) & scope::webhooks) == 0)
    return problem(ec::forbidden, "this API key lacks the scope webhooks");
  return caller{admin::key_kind::api, *service + "/" + std::get<std::string>(found.at(0).value)};
}

core::http_answer operator_calls::answer(const call& x) const {
  using namespace std::chrono;
  auto who = identify(x);
  if (auto refusal = std::get_if<core::http_answer>(&who))
    return std::move(*refusal);
  std::optional<admin::request_body> asked;
  try {
    asked = read_operator_call(
      x, duration_cast<microseconds>(system_clock::now().time_since_epoch()).count());
  } catch (const wire::bad_json& wrong) {
    return problem(ec::malformed, wrong.what());
  }
  if (!asked)
    return core::http_answer::problem(404, name_of(ec::unsupported),
                                      "the operator's port has no " + x.method + " /v1/" + x.path);
  leave_out_own(*asked, std::get<caller>(who).api_key);
  auto bytes = ask(*asked, x, std::get<caller>(who));
  auto reply = admin::decode_reply(bytes);
  if (auto found = reply ? std::get_if<facts>(&reply->body) : nullptr)
    return answer_to(*asked, *found);
  auto error = reply ? std::get_if<admin::error>(&reply->body) : nullptr;
  return error != nullptr ? problem(error->code, error->text)
                          : problem(ec::internal, text_of(ec::internal));
}

frame operator_calls::ask(const admin::request_body& what, const call& x, const caller& by) const {
  caf::scoped_actor self{system_};
  spawn_admin_query(system_,
                    {admin::encode(admin::request{1, what}), x.peer, by.key,
                     std::make_shared<actors_count>(), by.api_key},
                    caf::actor_cast<asking_actor>(self), endpoint_);
  frame result;
  self->receive([&result](const frame& bytes) { result = bytes; });
  return result;
}

} // namespace parley
