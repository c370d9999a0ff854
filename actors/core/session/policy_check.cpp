#include "actors/core/session/policy_check.hpp"

#include "actors/core/policy/word_list_check.hpp"
#include "actors/core/session/app_fields.hpp"
#include "schema/app_ids.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/policy.hpp"
#include "schema/rights.hpp"
#include "schema/room_presets.hpp"
#include "schema/tenants.hpp"

#include <set>

namespace parley::core {

namespace {

std::string in_quotes(std::string_view x) {
  return "'" + std::string{cut_to(x, limits::rights_name_bytes)} + "'";
}

template <class Table>
complaint check_named(const Table& table, const std::vector<std::string_view>& names) {
  for (auto name : names)
    if (find_named(table, name) == nullptr) {
      auto text = in_quotes(is_utf8(name) ? name : "?") + " must be one of";
      for (auto& row : table)
        text.append(" ").append(row.name);
      return {ec::malformed, text};
    }
  return ec::none;
}

complaint check_role(const wire::typed_role& x) {
  if (auto wrong = check_rights_name(x.name, "role"); wrong != ec::none)
    return wrong;
  auto built_in = static_cast<size_t>(std::ranges::find(role_names, x.name) - role_names.begin());
  if (built_in < role_names.size() && x.rank != 0 && x.rank != role_ranks[built_in])
    return {ec::malformed, "the rank of " + in_quotes(x.name) + " cannot be changed"};
  if (built_in == role_names.size() && x.rank >= role_ranks.back())
    return {ec::malformed, "the rank of " + in_quotes(x.name) + " must be 1 to 99"};
  return check_named(permissions, x.can);
}

complaint check_preset(const wire::room_type& x) {
  for (auto field : x.without)
    if (std::ranges::count(preset_fields, field) == 0) {
      std::string text = "'without' can contain only";
      for (auto name : preset_fields)
        text.append(" ").append(name);
      return {ec::malformed, text};
    }
  return x.preset.empty() ? ec::none : check_named(room_presets(), {x.preset});
}

} // namespace

complaint check_tenant_name(std::string_view x) {
  if (is_tenant_name(x))
    return ec::none;
  return {ec::malformed, "the name of a tenant must be 1 to " + std::to_string(limits::tenant_bytes)
                           + " bytes of UTF-8"};
}

complaint check_rights_name(std::string_view x, std::string_view what) {
  if (x.size() <= limits::rights_name_bytes && normalize_name(x) == x)
    return ec::none;
  return {ec::malformed, "the name of a " + std::string{what} + " must be 1 to "
                           + std::to_string(limits::rights_name_bytes) + " of a-z 0-9 . _ -"};
}

complaint check_policy(const wire::room_type& x) {
  if (x.roles.size() > limits::roles_per_type)
    return over(limits::roles_per_type, "roles in a room type");
  std::set<std::string_view> names;
  for (auto& role : x.roles) {
    if (auto wrong = check_role(role); wrong != ec::none)
      return wrong;
    if (!names.insert(role.name).second)
      return {ec::malformed, "the role " + in_quotes(role.name) + " is listed twice"};
  }
  if (auto wrong = check_preset(x); wrong != ec::none)
    return wrong;
  auto type = declared_type(x);
  if (type.roles.size() > limits::roles_per_type)
    return over(limits::roles_per_type, "roles in a room type, with those of its preset");
  if (!type.watcher_role.empty() && find_named(type.roles, type.watcher_role) == nullptr)
    return {ec::malformed, "'watcher_role' must be the name of one of the type's 'roles'"};
  return check_rights_name(x.type, "room type");
}

complaint check_policy(const wire::rights_profile& x) {
  for (auto& names : {x.allow, x.deny})
    if (auto wrong = check_named(user_rights, names); wrong != ec::none)
      return wrong;
  if (auto both = std::ranges::find_first_of(x.allow, x.deny); both != x.allow.end())
    return {ec::malformed, in_quotes(*both) + " is both allowed and denied"};
  return check_rights_name(x.profile, "profile");
}

complaint check_policy(const wire::set_roster& x) {
  if (x.members.size() > limits::roster_members)
    return over(limits::roster_members, "members in a roster");
  std::set<std::string> names;
  for (auto& member : x.members) {
    auto name = normalize_name(member.user);
    if (!name)
      return ec::bad_name;
    if (!names.insert(*name).second)
      return {ec::malformed, *name + " is listed twice"};
    if (member.role > wire::room_role::admin)
      return {ec::malformed, "'role' must be member or admin: a managed room has no owner"};
    if (member.role == wire::room_role::admin && !member.app_role.value_or("").empty())
      return {ec::malformed, "a member has one role: give either 'role' or 'app_role'"};
    if (auto wrong = check_rights_name_if_any(member.app_role.value_or(""), "role");
        wrong != ec::none)
      return wrong;
  }
  for (auto& wrong : {check_rights_name_if_any(x.type.value_or(""), "room type"),
                      x.tags ? check_tags(*x.tags) : ec::none,
                      check_data(x.data.value_or(""), limits::data_bytes),
                      check_directory(x.directory.value_or(""))})
    if (wrong != ec::none)
      return wrong;
  return x.access > wire::room_access::by_request ? ec::malformed : ec::none;
}

complaint check_policy(const wire::ask_words& x) {
  if (x.action > wire::word_action::flag)
    return {ec::malformed, "'action' must be refuse, mask or flag"};
  return check_rights_name_if_any(x.type, "room type");
}

complaint check_policy(const wire::put_words& x) {
  if (auto wrong = check_word_lines(x.lines); wrong != ec::none)
    return wrong;
  return check_policy(static_cast<const wire::ask_words&>(x));
}

complaint check_policy(const wire::put_settings& x) {
  if (x.registration > wire::registration::open || x.presence > wire::visibility::nobody)
    return ec::malformed;
  return first_of({check_directory(x.directory.value_or("")),
                   check_rights_name_if_any(x.room_type.value_or(""), "room type")});
}

complaint check_policy(const wire::ask_app_words& x) {
  return check_policy(wire::ask_words{x.action});
}

complaint check_policy(const wire::put_app_words& x) {
  return check_policy(wire::put_words{{x.action}, x.lines});
}

complaint check_policy(const wire::find_cases& x) {
  if (!x.page.empty() && x.page.size() != sizeof(conversation_id) + sizeof(seq_t))
    return {ec::malformed, "'page' must be the 'next' of an answer"};
  return check_extras(x.with);
}

complaint check_policy(const wire::judge_case& x) {
  if (x.decision != wire::case_decision::dismissed && x.decision != wire::case_decision::erased)
    return {ec::malformed,
            "'decision' must be dismissed or erased; lock a user by a call of its own"};
  if (x.tell.size() > limits::text_bytes)
    return over(limits::text_bytes, "bytes in 'tell'");
  return is_utf8(x.tell) ? ec::none : ec::bad_text;
}

} // namespace parley::core
