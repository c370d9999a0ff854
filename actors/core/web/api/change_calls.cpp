#include "actors/core/web/api/change_calls.hpp"

#include "actors/core/session/request_check.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/json/json.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace parley::core {

namespace {

using json = nlohmann::json;

/// One request of a PATCH.
struct change_step {
  std::vector<std::string> names; ///< The fields of the body that it changes.
  std::string_view member;
  json fields;
};

struct change_plan {
  std::vector<change_step> steps;
  std::function<void(const wire::server_body&)> finish; ///< Gets the answer to the last step.
  size_t next = 0;
  json done = json::array();
};

void change_next(http_call& x, const std::shared_ptr<change_plan>& plan) {
  auto& step = plan->steps[plan->next++];
  x.try_to(step.member, step.fields, [&x, plan, &step](const wire::server_body& said) {
    auto refused = std::get_if<wire::error>(&said);
    if (refused != nullptr && refused->code != ec::unchanged)
      return x.refuse(*refused, {{"done", plan->done}});
    for (auto& name : step.names)
      plan->done.push_back(name);
    if (plan->next == plan->steps.size())
      plan->finish(said);
    else
      change_next(x, plan);
  });
}

/// Returns what the session would find wrong with the fields of this step.
complaint check_step(const http_call& x, const change_step& step) {
  try {
    auto bytes = wire::read_request(1, step.member, step.fields, x.by());
    auto request = wire::decode_client(bytes);
    return request ? check_request(request->body) : ec::too_large;
  } catch (const wire::bad_json& wrong) {
    return {ec::malformed, wrong.what()};
  }
}

void refuse_whole(http_call& x, const complaint& why) {
  x.refuse(wire::make_error(why.code, why.text), {{"done", json::array()}});
}

std::string changeable_fields(const http_call& x) {
  std::string result;
  for (auto& field : fields_in(x.way().body))
    result.append(result.empty() ? "" : ", ").append(field.name);
  return result;
}

void refuse_unknown(http_call& x, const std::string& name) {
  refuse_whole(
    x, {ec::malformed, "'" + name + "' cannot be changed here, only " + changeable_fields(x)});
}

/// Returns false if it has refused the call.
bool check_all(http_call& x, const std::vector<change_step>& steps) {
  for (auto& step : steps)
    if (auto wrong = check_step(x, step); wrong != ec::none) {
      refuse_whole(x, wrong);
      return false;
    }
  return true;
}

void check_and_change(http_call& x, change_plan plan) {
  if (plan.steps.empty())
    return refuse_whole(
      x, {ec::malformed, "there is nothing to change: give one of " + changeable_fields(x)});
  if (check_all(x, plan.steps))
    change_next(x, std::make_shared<change_plan>(std::move(plan)));
}

/// The same for a body with a field that the route lacks.
bool has_only_known_fields(http_call& x) {
  auto changeable = fields_in(x.way().body);
  auto in_path = x.path_parameters();
  for (auto& [name, value] : x.arguments().items())
    if (!in_path.contains(name) && std::ranges::count(changeable, name, &route_field::name) == 0) {
      refuse_unknown(x, name);
      return false;
    }
  return true;
}

/// Returns the steps that give an existing room the settings and the members of the body.
std::vector<change_step> updates_of(http_call& x) {
  auto& asked = x.arguments();
  std::vector<change_step> result;
  for (auto& [name, optional] : fields_in(x.way().body)) {
    if (!asked.contains(name) || name == "live" || name == "sealed")
      continue;
    json fields{{"room", asked["room"]}, {name, asked[name]}};
    if (name != "members")
      fields["if_changed"] = true;
    if (name != "members" || !asked[name].empty())
      result.push_back({{name}, name == "members" ? "invite" : "change_room", std::move(fields)});
  }
  return result;
}

void update_room(http_call& x, unsigned status) {
  json which{{"room", x.arguments()["room"]}};
  x.ask("get_room", which, [&x, which, status](const wire::server_body& before) {
    auto& room = std::get<wire::room>(before);
    for (auto [name, value] : {std::pair{"live", room.live}, {"sealed", room.sealed}})
      if (x.arguments().contains(name) && x.arguments()[name] != value)
        return refuse_whole(x, {ec::conflict, "the room exists, and its '" + std::string{name}
                                                + "' cannot be changed here"});
    auto show = [&x, which, status](const wire::server_body&) {
      x.ask("get_room", which,
            [&x, status](const wire::server_body& after) { x.reply_as(status, after); });
    };
    auto plan = std::make_shared<change_plan>(change_plan{updates_of(x), show});
    plan->steps.empty() ? x.reply_as(status, before) : change_next(x, plan);
  });
}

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
  change_plan plan{{}, [&x](const wire::server_body&) {
                     x.ask("profile", json::object(),
                           [&x](const wire::server_body& after) { x.reply(after); });
                   }};
  if (!shown.names.empty()) // First, for the before-send hook may refuse it.
    plan.steps.push_back(std::move(shown));
  if (auto& asked = x.arguments(); asked.contains("visibility"))
    plan.steps.push_back({{"visibility"}, "set_presence", {{"visibility", asked["visibility"]}}});
  check_and_change(x, std::move(plan));
}

} // namespace

void change_each(http_call& x) {
  if (!has_only_known_fields(x))
    return;
  auto in_path = x.path_parameters();
  change_plan plan{{}, [&x](const wire::server_body& said) { x.reply(said); }};
  for (auto& field : fields_in(x.way().body))
    if (x.arguments().contains(field.name)) {
      auto& step = plan.steps.emplace_back(change_step{{field.name}, x.way().member, in_path});
      step.fields[field.name] = x.arguments()[field.name];
    }
  check_and_change(x, std::move(plan));
}

void change_profile(http_call& x) {
  x.ask("profile", json::object(),
        [&x](const wire::server_body& said) { change_profile_from(x, wire::to_json(said).value); });
}

/// A new room gets all that decides who may enter and read it with its creation.
void upsert_room(http_call& x) {
  auto key = x.marked_parameter("room", room_key_mark);
  if (key.empty())
    return x.refuse(ec::malformed, "this needs the app's key: /v1/rooms/key:KEY/settings");
  if (!has_only_known_fields(x))
    return;
  change_step creation{{}, "create_room", {{"key", key}}};
  for (auto name : {"title", "members", "access", "live", "history", "data", "tags", "directory",
                    "sealable", "sealed", "type"})
    if (x.arguments().contains(name))
      creation.fields[name] = x.arguments()[name];
  if (!check_all(x, updates_of(x)))
    return;
  if (!creation.fields.contains("title"))
    return update_room(x, 200);
  if (check_all(x, {creation}))
    x.ask(creation.member, creation.fields, [&x](const wire::server_body& made) {
      update_room(x, std::get<wire::change>(made).repeated ? 200 : 201);
    });
}

} // namespace parley::core
