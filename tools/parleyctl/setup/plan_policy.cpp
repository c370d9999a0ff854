#include "tools/parleyctl/setup/plan.hpp"

#include "actors/core/session/policy_check.hpp"
#include "actors/core/settings/app_changes.hpp"
#include "actors/core/settings/rights_changes.hpp"
#include "schema/json/words.hpp"
#include "schema/limits/policy.hpp"
#include "schema/room_presets.hpp"
#include "schema/text/utc.hpp"
#include "tools/parleyctl/transfer/line_words.hpp"
#include "tools/parleyctl/transfer/session_pool.hpp"

#include <map>

namespace parley::ctl::setup {

// Tenants, room types, profiles of rights, word lists and the app's settings, which are set at the
// client port.

namespace {

/// Asks over a connection of its own.
template <class Answer>
transfer::answer<Answer> ask_as_backend(const plan& of, const wire::client_body& what,
                                        std::string_view tenant = {}) {
  auto access = transfer::read_access(of.given.access, of.how, true);
  access.tenant = tenant;
  return transfer::session_pool{std::move(access)}.one().ask<Answer>(what);
}

void refuse_complaint(const table& in, const core::complaint& x, std::string_view field = {}) {
  if (x != ec::none)
    in.refuse(x.text.empty() ? std::string{text_of(x.code)} : x.text, field);
}

// -- word lists -----------------------------------------------------------------------------------

std::string read_word_lines(table& words, std::string_view action) {
  if (words.has_table(action))
    return words.outside(action, false)->text;
  std::string result;
  for (auto entry : words.texts(action))
    result.append(result.empty() ? "" : "\n").append(entry);
  return result;
}

/// The word lists of a tenant, a room type or the app.
struct word_lists {
  std::string owner; ///< As the report names it.
  std::function<std::string(wire::word_action)> get;
  std::function<void(wire::word_action, std::string_view)> put;
};

/// The lists belong to the tenant, or else to the room type. A new tenant cannot be asked for them.
word_lists lists_of(std::string_view tenant, std::string_view type, bool is_new_tenant,
                    const plan& out) {
  auto get = [&out, tenant, type, is_new_tenant](wire::word_action action) {
    wire::ask_words which{action, type};
    return is_new_tenant
             ? ""
             : std::string{ask_as_backend<wire::listed_words>(out, which, tenant).lines};
  };
  auto put = [&out, tenant, type](wire::word_action action, std::string_view lines) {
    ask_as_backend<wire::done>(out, wire::put_words{{action, type}, lines}, tenant);
  };
  return {type.empty() ? "tenant " + std::string{tenant} : "room type " + std::string{type}, get,
          put};
}

word_lists lists_of_app(const plan& out) {
  auto get = [&out](wire::word_action action) {
    return std::string{ask_as_backend<wire::listed_words>(out, wire::ask_app_words{action}).lines};
  };
  auto put = [&out](wire::word_action action, std::string_view lines) {
    ask_as_backend<wire::done>(out, wire::put_app_words{action, lines});
  };
  return {"the app", get, put};
}

void plan_words(table& owner, const word_lists& lists, plan& out) {
  auto words = owner.inner("words");
  for (uint8_t i = 0; i < wire::word_actions; ++i) {
    auto field = transfer::word_action_names[i];
    auto action = static_cast<wire::word_action>(i);
    auto wanted = read_word_lines(words, field);
    refuse_complaint(words, core::check_policy(wire::put_app_words{action, wanted}), field);
    auto now = lists.get(action);
    if (now == wanted)
      continue;
    auto name = std::string{field} + " of " + lists.owner;
    auto put = [put = lists.put, action, wanted] { put(action, wanted); };
    if (words.has(field))
      out.steps.push_back({now.empty() ? "add" : "change", "word list", name, {}, put});
    else
      out.add_extra("word list", name, put);
  }
  words.end();
}

// -- tenants --------------------------------------------------------------------------------------

struct known_tenant {
  wire::tenant_state state;
  time_us delete_at = 0;
};

using tenant_states = std::map<std::string, known_tenant, std::less<>>;

tenant_states tenants_at_node(const plan& of) {
  tenant_states result;
  for (wire::list_tenants request;;) {
    auto page = ask_as_backend<wire::tenants_page>(of, request);
    for (auto& x : page.tenants)
      result.emplace(x.name, known_tenant{x.state, x.delete_at});
    if (!page.next)
      return result;
    request.after = page.next;
  }
}

void refuse_if_deleting(const table& in, std::string_view tenant, const tenant_states& known) {
  if (auto now = known.find(tenant);
      now != known.end() && now->second.state == wire::tenant_state::deleting)
    in.refuse("the tenant '" + now->first
              + "' is being deleted; apply the file when that has ended");
}

void plan_tenant(table& in, const tenant_states& known, plan& out) {
  refuse_complaint(in, core::check_tenant_name(in.name()));
  refuse_if_deleting(in, in.name(), known);
  auto suspended = in.flag("suspended");
  auto now = known.find(in.name());
  auto put = [&out, request = wire::put_tenant{in.name(), suspended}] {
    ask_as_backend<wire::tenant>(out, request);
  };
  if (now == known.end())
    out.steps.push_back({"add", "tenant", std::string{in.name()}, {}, put});
  else if (now->second.delete_at != 0)
    warn("the tenant '" + now->first + "' is scheduled for deletion at "
         + in_utc(now->second.delete_at)
         + "; remove it from the file, or a later apply creates it again");
  else if (suspended && *suspended != (now->second.state == wire::tenant_state::suspended))
    out.steps.push_back({"change", "tenant", now->first, {"suspended"}, put});
  plan_words(in, lists_of(in.name(), {}, now == known.end(), out), out);
  in.end();
}

/// Returns the tenants that only keys, webhooks and feeds name, each with the first of those.
std::map<std::string_view, table> implied_tenants(table& file, const std::vector<table>& listed) {
  std::map<std::string_view, table> result;
  for (auto section : {"keys", "webhooks", "feeds"})
    for (auto& in : file.named(section))
      if (auto name = in.text("tenant"); !name.empty() && !has_name(listed, name))
        result.emplace(name, in);
  return result;
}

void plan_tenants(table& file, plan& out) {
  auto wanted = file.named("tenants");
  auto implied = implied_tenants(file, wanted);
  if (wanted.empty() && implied.empty() && !out.given.prune_tenants)
    return;
  auto known = tenants_at_node(out);
  for (auto& in : wanted)
    plan_tenant(in, known, out);
  for (auto& [name, in] : implied) {
    refuse_if_deleting(in, name, known);
    if (known.erase(std::string{name}) == 0)
      out.steps.push_back({"add", "tenant", std::string{name}, {}, [&out, tenant = name] {
                             ask_as_backend<wire::tenant>(out, wire::put_tenant{tenant});
                           }});
  }
  for (auto& [name, now] : known) {
    if (!out.given.prune_tenants || now.state == wire::tenant_state::deleting
        || has_name(wanted, name))
      continue;
    if (now.delete_at != 0)
      warn("the tenant '" + name + "' stays until its scheduled deletion at "
           + in_utc(now.delete_at));
    else
      out.steps.push_back({"delete", "tenant", name, {}, [&out, tenant = name] {
                             ask_as_backend<wire::tenant>(out, wire::delete_tenant{{tenant}});
                           }});
  }
}

// -- room types and profiles of rights ------------------------------------------------------------

/// `known` is a copy, because deletions change the settings.
template <class Deletion, class Entry> // NOLINTNEXTLINE(performance-unnecessary-value-param)
void plan_extra_rights(const char* kind, std::vector<Entry> known, const std::vector<table>& wanted,
                       plan& out) {
  for (auto& x : known)
    if (!has_name(wanted, x.name) && out.add_extra(kind, x.name, [&out, name = x.name] {
          ask_as_backend<wire::done>(out, Deletion{name});
        }))
      std::ignore = core::apply(Deletion{x.name}, out.settings.rights);
}

template <class Request>
void plan_rights(const char* kind, const table& in, const Request& x, bool exists, plan& out) {
  refuse_complaint(in, core::check_policy(x));
  auto code = core::apply(x, out.settings.rights);
  if (code == ec::too_many)
    in.refuse("a deployment has at most " + std::to_string(limits::room_types) + " room types and "
              + std::to_string(limits::rights_profiles) + " profiles of rights");
  if (code != ec::unchanged)
    out.steps.push_back({exists ? "change" : "add", kind, std::string{in.name()}, {}, [&out, x] {
                           ask_as_backend<wire::done>(out, x);
                         }});
}

void plan_room_type(table& in, plan& out) {
  wire::room_type x{in.name(),
                    {},
                    in.flag("hide_member_events").value_or(false),
                    in.flag("threads_apart").value_or(false),
                    in.flag("push_every_message").value_or(false)};
  refuse_complaint(in, core::check_policy(x));
  x.preset = in.text("preset");
  refuse_complaint(in, core::check_policy(x), "preset");
  for (auto field : preset_fields) // A field that is given replaces the preset's value.
    if (in.has(field) && !x.preset.empty())
      x.without.push_back(field);
  for (auto& role : in.list("roles")) {
    x.roles.push_back({role.text("name"), role.texts("can"), role.number("rank")});
    role.end();
    role.refuse_if(role.has("can") ? "" : "a role needs 'can', the list of its permissions");
    refuse_complaint(role, core::check_policy(x));
  }
  x.watcher_role = in.text("watcher_role");
  plan_rights("room type", in, x, find_named(out.settings.rights.room_types, x.type) != nullptr,
              out);
  plan_words(in, lists_of({}, x.type, false, out), out);
  in.end();
}

void plan_profile(table& in, plan& out) {
  wire::rights_profile x{in.name(), in.texts("allow"), in.texts("deny")};
  in.end();
  plan_rights("rights profile", in, x,
              find_named(out.settings.rights.profiles, x.profile) != nullptr, out);
}

// -- the app's settings ---------------------------------------------------------------------------

std::vector<std::string> changed_fields(const app_settings& x, const app_settings& y) {
  std::vector<std::string> result;
  for (auto [name, differs] : {std::pair{"registration", x.registration != y.registration},
                               {"directory", x.directory != y.directory},
                               {"room_type", x.room_type != y.room_type},
                               {"presence", x.presence != y.presence},
                               {"search", x.search != y.search}})
    if (differs)
      result.emplace_back(name);
  return result;
}

void plan_settings(table in, plan& out) {
  auto before = out.settings.app;
  wire::put_settings x{.directory = in.text("directory"),
                       .room_type = in.text("room_type"),
                       .presence = wire::visibility::contacts,
                       .search = in.flag("search").value_or(false)};
  if (auto word = in.text("registration");
      in.has("registration") && !wire::read_word(word, x.registration.emplace()))
    in.refuse("'registration' must be local, closed or open", "registration");
  if (auto word = in.text("presence"); in.has("presence") && !wire::read_word(word, *x.presence))
    in.refuse("'presence' must be contacts, everyone or nobody", "presence");
  refuse_complaint(in, core::check_policy(x));
  auto code = core::apply(x, out.settings);
  if (code == ec::no_request)
    in.refuse("there is no room type '" + std::string{*x.room_type}
                + "'; declare it as [room_types." + std::string{*x.room_type} + "]",
              "room_type");
  if (code != ec::unchanged)
    out.steps.push_back({"change", "settings", "of the app",
                         changed_fields(before, out.settings.app),
                         [&out, x] { ask_as_backend<wire::app_settings>(out, x); }});
  plan_words(in, lists_of_app(out), out);
  in.end();
}

} // namespace

/// The default room type cannot be deleted, so a former one goes after the settings have changed.
void plan_policy(table& file, plan& out) {
  auto types = file.named("room_types");
  auto profiles = file.named("rights_profiles");
  auto known = out.settings.rights.room_types;
  auto former_default = out.settings.app.room_type;
  std::erase_if(known, [&former_default](auto& x) { return x.name == former_default; });
  plan_extra_rights<wire::delete_room_type>("room type", known, types, out);
  plan_extra_rights<wire::delete_profile>("rights profile", out.settings.rights.profiles, profiles,
                                          out);
  for (auto& in : types)
    plan_room_type(in, out);
  for (auto& in : profiles)
    plan_profile(in, out);
  if (file.has("settings"))
    plan_settings(file.inner("settings"), out);
  if (!former_default.empty() && former_default != out.settings.app.room_type)
    plan_extra_rights<wire::delete_room_type>("room type", std::vector<room_type>{{former_default}},
                                              types, out);
  plan_tenants(file, out);
}

} // namespace parley::ctl::setup
