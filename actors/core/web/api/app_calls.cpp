#include "actors/core/web/api/app_calls.hpp"

#include "actors/core/web/api/route_handlers.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/app_ids.hpp"
#include "schema/json/json.hpp"

namespace parley::core {

namespace {

/// Throws if the body has a field that the handler sets itself.
void forbid_fields(http_call& x, std::initializer_list<const char*> names) {
  for (auto name : names)
    if (x.arguments().contains(name))
      throw wire::bad_json{"'" + std::string{name} + "' is not a field of this route"};
}

/// The account is to keep the app's id, so the request needs that and not only the derived name.
void add_app_id(http_call& x) {
  forbid_fields(x, {"id"});
  x.arguments()["id"] = x.marked_parameter("name", app_id_mark);
}

} // namespace

void put_user(http_call& x) {
  forbid_fields(x, {"changes"});
  auto& asked = x.arguments();
  auto changes = nlohmann::json::object();
  for (auto& field : fields_in(x.way().body))
    if (field.name != "data" && field.name != "locked_until" && field.name != "adopt")
      changes[field.name] = asked.contains(field.name);
  asked["changes"] = std::move(changes);
  add_app_id(x);
  x.ask("put_user", asked, [&x](const wire::server_body& said) {
    x.reply_as(std::get<wire::app_user>(said).repeated ? 200 : 201, said);
  });
}

void ask_about_user(http_call& x) {
  add_app_id(x);
  ask_request(x);
}

} // namespace parley::core
