#include "actors/core/access/audit_events.hpp"

#include "schema/case_id.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/json/words.hpp"
#include "schema/text/utc.hpp"

#include <concepts>
#include <utility>

namespace parley::core {

namespace {

/// Fills in what a request changes. A detail has no personal data.
struct audit_target {
  const origin& who;
  record::audit& out;

  void name(std::string_view kind, std::string_view which) const {
    out.target.assign(kind).append(" ").append(which);
  }

  void add(std::string_view field, std::string_view value) const {
    out.detail.append(out.detail.empty() ? "" : " ").append(field).append("=").append(value);
  }

  void add_flag(std::string_view field, bool value) const {
    add(field, value ? "true" : "false");
  }

  void add_list(wire::word_action x) const {
    add("list", x == wire::word_action::refuse ? "refuse"
                : x == wire::word_action::mask ? "mask"
                                               : "flag");
  }

  void name_user(std::string_view user) const {
    out.user = user.empty() ? who.user : user_of(normalize_name(user).value_or(""));
  }

  void name_tenant(std::string_view tenant) const {
    name("tenant", tenant);
    out.tenant = tenant;
  }

  /// These settings belong to no tenant, whichever the request names.
  void name_setting(std::string_view kind, std::string_view which) const {
    name(kind, which);
    out.tenant.clear();
  }

  void operator()(const wire::put_user& x) const {
    name_user(x.name);
    if (x.adopt)
      add_flag("adopt", true);
    if (x.changes.locked)
      add_flag("locked", x.locked);
    if (x.locked_until != 0)
      add("locked_until", x.locked_until == wire::for_ever ? "forever" : in_utc(x.locked_until));
    if (x.changes.confined)
      add_flag("confined", x.confined);
    if (x.changes.moderator)
      add_flag("moderator", x.moderator);
    if (x.changes.rights)
      add("rights", x.rights);
    if (x.changes.directory)
      add("directory", x.directory.empty() ? "none" : "set");
  }

  void operator()(const wire::revise& x) const {
    name("conversation", in_hex(x.conversation));
    add("seq", std::to_string(x.what.target));
  }

  void operator()(const wire::change_room& x) const {
    name("conversation", in_hex(x.room));
    if (x.what != wire::room_change::keep)
      return;
    add("seconds", std::to_string(x.keep.seconds));
    add("messages", std::to_string(x.keep.messages));
  }

  void operator()(const wire::export_user& x) const {
    name_user(x.name);
    if (!x.file.empty())
      add("part", "file");
  }

  void operator()(const wire::put_tenant& x) const {
    name_tenant(x.tenant);
    if (x.suspended)
      add_flag("suspended", *x.suspended);
  }

  void operator()(const wire::schedule_tenant_deletion& x) const {
    name_tenant(x.tenant);
    add("after_days", std::to_string(x.after_days));
  }

  void operator()(const wire::deactivate_user& x) const {
    name_user(x.name);
    if (x.log_out)
      add_flag("log_out", true);
  }

  void operator()(const wire::put_quotas& x) const {
    name_tenant(x.tenant);
    if (x.users)
      add("max_users", std::to_string(*x.users));
    if (x.file_bytes)
      add("max_file_bytes", std::to_string(*x.file_bytes));
    if (x.messages_per_minute)
      add("max_messages_per_minute", std::to_string(*x.messages_per_minute));
  }

  void operator()(const wire::put_words& x) const {
    x.type.empty() ? name_tenant(who.tenant) : name_setting("room-type", x.type);
    add_list(x.action);
  }

  void operator()(const wire::put_app_words& x) const {
    name_setting("settings", "app");
    add_list(x.action);
  }

  void operator()(const wire::put_settings& x) const {
    name_setting("settings", "app");
    if (x.registration)
      add("registration", wire::name_of(*x.registration));
    if (x.directory)
      add("directory", x.directory->empty() ? "none" : "set");
    if (x.room_type)
      add("room_type", x.room_type->empty() ? "none" : *x.room_type);
    if (x.presence)
      add("presence", wire::name_of(*x.presence));
    if (x.search)
      add_flag("search", *x.search);
  }

  void operator()(const wire::judge_case& x) const {
    name("case", to_text(case_id{x.conversation, x.seq}));
    add("decision", x.decision == wire::case_decision::erased ? "erased" : "dismissed");
  }

  void operator()(const wire::delete_case& x) const {
    name("case", to_text(case_id{x.conversation, x.seq}));
  }

  template <class T>
  void operator()(const T& x) const {
    if constexpr (audit_actions[wire::client_body::index_of<T>].empty())
      return;
    else if constexpr (std::derived_from<T, wire::get_tenant>)
      name_tenant(x.tenant);
    else if constexpr (requires { x.conversation; })
      name("conversation", in_hex(x.conversation));
    else if constexpr (requires { x.type; })
      name_setting("room-type", x.type);
    else if constexpr (requires { x.profile; })
      name_setting("rights-profile", x.profile);
    else if constexpr (requires { x.name; })
      name_user(x.name);
    else
      name_user({});
  }
};

bool continues_export(const wire::client_body& x) {
  if (auto user = std::get_if<wire::export_user>(&x))
    return user->file.empty() ? !user->page.empty() : user->offset != 0;
  auto conversation = std::get_if<wire::export_page>(&x);
  return conversation != nullptr && (conversation->after || !conversation->timers.empty());
}

} // namespace

std::string_view audit_action(const origin& who, const wire::client_body& x) {
  auto action = audit_actions[x.index()];
  if (action.empty() || continues_export(x))
    return {};
  if (auto revision = std::get_if<wire::revise>(&x))
    return who.is_service() && revision->what.kind == wire::revision_kind::recall ? action : "";
  if (auto change = std::get_if<wire::change_room>(&x); change != nullptr) {
    if (who.is_trusted() && change->what == wire::room_change::keep)
      return "set-retention";
    return who.is_trusted() && change->what == wire::room_change::dissolve ? action : "";
  }
  auto login = wire::login_in(x);
  if (login != nullptr && !login->token.empty())
    return "login-by-token";
  return login != nullptr && !login->jwt.empty() ? "login-by-jwt" : action;
}

record::audit audit_record_of(const origin& who, const wire::client_body& x) {
  record::audit result{.action = std::string{audit_action(who, x)}, .tenant = who.tenant};
  x.visit(audit_target{who, result});
  auto is_own = wire::login_in(x) != nullptr || wire::is_any<wire::register_account>(x);
  auto is_backend = who.is_trusted() && !is_own;
  result.actor_kind = is_backend ? "backend" : "user";
  if (is_backend)
    result.actor = backend_name(who);
  return result;
}

record::audit audit_record_of(const origin& who, const wire::client_body& x, std::string action,
                              std::string detail) {
  auto result = audit_record_of(who, x);
  result.action = std::move(action);
  result.detail = std::move(detail);
  return result;
}

record::audit audit_record_of_node(std::string action, std::string tenant, std::string target,
                                   std::string detail) {
  return {.action = std::move(action),
          .actor_kind = "node",
          .actor = "parleyd",
          .tenant = std::move(tenant),
          .target = std::move(target),
          .detail = std::move(detail)};
}

std::string backend_name(const origin& who) {
  auto& service = who.is_service() ? who.name : who.actor;
  return who.key.empty() ? service : service + "/" + who.key;
}

} // namespace parley::core
