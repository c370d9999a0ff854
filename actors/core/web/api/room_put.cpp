#include "actors/core/web/api/room_put.hpp"

#include "actors/core/access/app_role.hpp"
#include "actors/core/web/api/change_steps.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/app_ids.hpp"
#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <array>

namespace parley::core {

namespace {

using json = nlohmann::json;

constexpr unsigned precondition_failed = 412;

/// A new room gets all that decides who may enter and read it with its creation.
constexpr auto fields_of_creation =
  std::to_array<std::string_view>({"title", "access", "live", "history", "data", "tags",
                                   "directory", "sealable", "sealed", "type", "unless_blocked"});

constexpr auto fields_without_change =
  std::to_array<std::string_view>({"members", "exact_members", "live", "sealed", "unless_blocked"});

/// The members of the body, as the entries of a roster.
struct member_list {
  json entries = json::array();
  json names = json::array();
  bool is_exact = false;
  bool has_roles = false;

  /// A member with a role must not be in the room without it, not even for a moment.
  bool fits_creation() const {
    return !is_exact && !has_roles && names.size() <= limits::names_per_request;
  }
};

member_list members_in(const json& body) {
  member_list result{.is_exact = body.value("exact_members", false)};
  if (result.is_exact && !body.contains("members"))
    throw wire::bad_json{"'exact_members' needs 'members'"};
  auto given = body.value("members", json::array());
  if (!given.is_array())
    wire::refuse_value("members", "a list", given);
  for (auto& x : given) {
    if (x.is_string() && std::ranges::contains(result.names, x))
      continue;
    auto& entry = result.entries.emplace_back(x.is_object() ? x : json{{"user", x}});
    result.names.push_back(entry.value("user", json{}));
    result.has_roles = result.has_roles || entry.size() > 1;
  }
  return result;
}

change_step creation_of(const json& body, const member_list& members, std::string_view key) {
  change_step result{{}, "create_room", {{"key", key}}};
  for (auto name : fields_of_creation)
    if (body.contains(name))
      result.fields[name] = body[name];
  if (members.fits_creation() || body.value("unless_blocked", false))
    result.fields["members"] = members.names;
  return result;
}

/// The type goes with the members, because it has their roles. While a cluster has nodes of release
/// 0.6.0, which leave the members of an existing room as they are, all nodes do that.
change_step roster_of(const json& body, const member_list& members) {
  change_step result{
    {"members"},
    "set_roster",
    {{"room", body["room"]}, {"members", members.entries}, {"add_only", !members.is_exact}},
    members.fits_creation()};
  if (body.contains("type"))
    result.fields["type"] = body["type"];
  return result;
}

/// `room` has the settings that are known to need no change.
std::vector<change_step> changes_of(http_call& x, const member_list& members, const json& room) {
  auto& body = x.arguments();
  std::vector<change_step> result;
  if (members.is_exact || !members.entries.empty())
    result.push_back(roster_of(body, members));
  for (auto& [name, optional] : fields_in(x.way().body))
    if (body.contains(name) && !std::ranges::contains(fields_without_change, name)
        && room.value(name, json{}) != body[name])
      result.push_back({{name},
                        "change_room",
                        {{"room", body["room"]}, {name, body[name]}, {"if_changed", true}}});
  return result;
}

/// The room checks the roles too, but only once it exists, and then it may have members without
/// them. `body` has passed check_steps().
complaint check_roles_of_new_room(const settings_ptr& settings, const json& body,
                                  const member_list& members) {
  auto name = body.value("type", app_of(settings).room_type);
  auto type = settings ? find_named(settings->rights.room_types, name) : nullptr;
  for (auto& entry : members.entries)
    if (auto role = entry.value("app_role", json{}); role.is_string())
      if (auto wrong = check_app_role(type, role.get<std::string>()); wrong != ec::none)
        return wrong;
  return ec::none;
}

void show_room(http_call& x, unsigned status) {
  x.ask("get_room", {{"room", x.arguments()["room"]}},
        [&x, status](const wire::server_body& room) { x.reply_as(status, room); });
}

void change_room(http_call& x, const member_list& members, const wire::server_body& before,
                 unsigned status) {
  auto& room = std::get<wire::room>(before);
  for (auto [name, value] : {std::pair{"live", room.live}, {"sealed", room.sealed}})
    if (x.arguments().contains(name) && x.arguments()[name] != value)
      return refuse_whole(x, {ec::conflict, "the room exists, and its '" + std::string{name}
                                              + "' cannot be changed here"});
  auto steps = changes_of(x, members, wire::to_json(before).value);
  if (steps.empty())
    return x.reply_as(status, before);
  run_steps(x, std::move(steps), [&x, status](const wire::server_body&) { show_room(x, status); });
}

void update_room(http_call& x, member_list members, unsigned status) {
  auto take = [&x, members = std::move(members), status](const wire::server_body& said) {
    auto refused = std::get_if<wire::error>(&said);
    if (refused == nullptr)
      change_room(x, members, said, status);
    else if (refused->code == ec::unknown_conversation)
      x.refuse(refused->code, "there is no such room; creating one needs key:KEY and a 'title'");
    else
      x.refuse(*refused);
  };
  x.try_to("get_room", {{"room", x.arguments()["room"]}}, take);
}

void refuse_existing_room(http_call& x) {
  x.refuse(precondition_failed, wire::make_error(ec::conflict, "the room exists"),
           {{"room", x.arguments()["room"]}});
}

/// An earlier request may have created the room, and then failed to add its members. Such a room
/// has the same title, no members, and no record behind its creation.
void finish_creation(http_call& x, const member_list& members) {
  auto room = x.arguments()["room"];
  x.ask("get_room", {{"room", room}}, [&x, members, room](const wire::server_body& said) {
    auto& found = std::get<wire::room>(said);
    if (found.members != 0 || x.arguments()["title"] != found.title)
      return refuse_existing_room(x);
    json add_nobody{{"room", room}, {"members", json::array()}, {"add_only", true}};
    x.ask("set_roster", add_nobody, [&x, members](const wire::server_body& head) {
      std::get<wire::change>(head).seq == 1 ? update_room(x, members, 201)
                                            : refuse_existing_room(x);
    });
  });
}

void create_or_update(http_call& x, const change_step& creation, const member_list& members,
                      bool only_creates) {
  auto go_on = [&x, members, only_creates](const wire::server_body& said) {
    if (!std::get<wire::change>(said).repeated)
      update_room(x, members.fits_creation() ? member_list{} : members, 201);
    else if (!only_creates)
      update_room(x, members, 200);
    else if (members.fits_creation() || members.entries.empty())
      refuse_existing_room(x);
    else
      finish_creation(x, members);
  };
  x.ask(creation.member, creation.fields, go_on);
}

} // namespace

void put_room(http_call& x) {
  if (!has_only_known_fields(x))
    return;
  auto& body = x.arguments();
  auto members = members_in(body);
  auto key = x.marked_parameter("room", room_key_mark);
  auto condition = x.asked().field("if-none-match");
  auto may_create = !key.empty() && body.contains("title");
  if (condition && (*condition != "*" || !may_create))
    return x.refuse(ec::malformed, "If-None-Match must be *, and needs key:KEY and a 'title'");
  auto creation = creation_of(body, members, key);
  if ((may_create && !check_steps(x, {creation}))
      || !check_steps(x, changes_of(x, members, json::object())))
    return;
  if (!may_create)
    return update_room(x, std::move(members), 200);
  auto wrong = check_roles_of_new_room(x.rules().settings(), body, members);
  if (wrong == ec::none)
    return create_or_update(x, creation, members, condition.has_value());
  auto if_it_exists = [&x, members, wrong, only_creates = condition.has_value()](auto& said) {
    if (auto refused = std::get_if<wire::error>(&said))
      refused->code == ec::unknown_conversation ? refuse_whole(x, wrong) : x.refuse(*refused);
    else if (only_creates)
      refuse_existing_room(x);
    else // It may have another type.
      change_room(x, members, said, 200);
  };
  x.try_to("get_room", {{"room", body["room"]}}, if_it_exists);
}

} // namespace parley::core
