#include "actors/core/web/api/change_calls.hpp"

#include "actors/core/web/api/change_steps.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/json/json.hpp"

namespace parley::core {

namespace {

using json = nlohmann::json;

/// `now` is the profile before the change. A client may send it back whole.
void change_profile_from(http_call& x, const json& now) {
  change_step shown{
    {}, "set_profile", {{"display_name", now["display_name"]}, {"avatar", now["avatar"]}}};
  for (auto& [name, value] : x.arguments().items()) {
    if (shown.fields.contains(name)) {
      shown.fields[name] = value;
      shown.names.push_back(name);
    } else if (name != "visibility" && name != "avatar_url" && now.value(name, json{}) != value) {
      return refuse_unknown(x, name);
    }
  }
  std::vector<change_step> steps;
  if (!shown.names.empty()) // First, for the before-send hook may refuse it.
    steps.push_back(std::move(shown));
  if (auto& asked = x.arguments(); asked.contains("visibility"))
    steps.push_back({{"visibility"}, "set_presence", {{"visibility", asked["visibility"]}}});
  check_and_run_steps(x, std::move(steps), [&x](const wire::server_body&) {
    x.ask("profile", json::object(), [&x](const wire::server_body& after) { x.reply(after); });
  });
}

} // namespace

void change_each(http_call& x) {
  if (!has_only_known_fields(x))
    return;
  auto in_path = x.path_parameters();
  std::vector<change_step> steps;
  for (auto& field : fields_in(x.way().body))
    if (x.arguments().contains(field.name)) {
      auto& step = steps.emplace_back(change_step{{field.name}, x.way().member, in_path});
      step.fields[field.name] = x.arguments()[field.name];
    }
  check_and_run_steps(x, std::move(steps), [&x](const wire::server_body& said) { x.reply(said); });
}

void change_profile(http_call& x) {
  x.ask("profile", json::object(),
        [&x](const wire::server_body& said) { change_profile_from(x, wire::to_json(said).value); });
}

} // namespace parley::core
