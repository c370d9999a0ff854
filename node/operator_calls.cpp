#include "node/operator_calls.hpp"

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
  if (given == nullptr || !is_any<erase_messages, erase_file, erase_user>(given->what))
    return in_json(200, found);
  return in_json(202, {{"erasure", name_of_erasure(*given)}});
}

} // namespace

operator_calls::operator_calls(caf::actor_system& system, admin_endpoint_ptr endpoint)
    : system_(system), endpoint_(std::move(endpoint)) {
  // nop
}

core::http_answer operator_calls::answer(const call& x) const {
  using namespace std::chrono;
  auto key = endpoint_->keys().kind_of(from_hex(x.key).value_or(""));
  if (!key || key == admin::key_kind::viewer) {
    audit("event=admin-refused from={} reason=wrong-key", x.peer);
    return core::http_answer::problem(
      401, name_of(ec::wrong_credentials),
      "this needs the key in DATA-DIR/admin.key, or for cases that in moderator.key");
  }
  std::optional<admin::request_body> asked;
  try {
    asked = read_operator_call(
      x, duration_cast<microseconds>(system_clock::now().time_since_epoch()).count());
  } catch (const wire::bad_json& wrong) {
    return problem(ec::malformed, wrong.what());
  }
  if (!asked)
    return core::http_answer::problem(404, name_of(ec::unsupported), "there is nothing here");
  auto bytes = ask(*asked, x, *key);
  auto reply = admin::decode_reply(bytes);
  if (auto found = reply ? std::get_if<facts>(&reply->body) : nullptr)
    return answer_to(*asked, *found);
  auto error = reply ? std::get_if<admin::error>(&reply->body) : nullptr;
  return error != nullptr ? problem(error->code, error->text)
                          : problem(ec::internal, text_of(ec::internal));
}

frame operator_calls::ask(const admin::request_body& what, const call& x,
                          admin::key_kind key) const {
  caf::scoped_actor self{system_};
  spawn_admin_query(
    system_,
    {admin::encode(admin::request{1, what}), x.peer, key, std::make_shared<actors_count>()},
    caf::actor_cast<asking_actor>(self), endpoint_);
  frame result;
  self->receive([&result](const frame& bytes) { result = bytes; });
  return result;
}

} // namespace parley
