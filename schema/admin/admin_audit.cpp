#include "schema/admin/admin_audit.hpp"

#include "schema/admin/admin_rights.hpp"
#include "schema/admin/admin_words.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/text/utc.hpp"

#include <algorithm>
#include <variant>

namespace parley::admin {

namespace {

std::string expiry_in_words(time_us x) {
  return x == 0 ? "" : " expires=" + in_utc(x);
}

std::string scopes_in_words(scopes x) {
  auto result = scope::in_words(x);
  std::ranges::replace(result, ' ', ',');
  return result;
}

bool is_of_operator(const change_operations& x) {
  using enum change_operations::verb;
  return x.what == add_operator || x.what == remove_operator;
}

/// Returns the account that a request is about, if any.
user_id user_in(const request_body& x) {
  auto named = [](const std::string* name) {
    return name != nullptr ? user_of(normalize_name(*name).value_or("")) : user_id{};
  };
  if (auto followed = std::get_if<follow>(&x))
    return named(std::get_if<std::string>(&followed->rule.whom));
  auto given = std::get_if<give_command>(&x);
  if (given == nullptr)
    return {};
  auto id = std::get_if<user_id>(&given->to);
  return id != nullptr ? *id : named(std::get_if<std::string>(&given->to));
}

/// Commands to every shard name their target in their ids. A new webhook has no id yet.
std::string target_of(const request_body& x) {
  auto given = std::get_if<give_command>(&x);
  if (given == nullptr)
    return "node";
  if (auto id = case_of(x); id != "-")
    return "case " + id;
  if (!std::holds_alternative<every_shard>(given->to))
    return in_words(given->to);
  auto& what = given->what;
  if (is_any<erase_file>(what))
    return "file " + ids_of(x);
  if (is_any<change_webhook>(what))
    return webhook_in(what) ? "webhook " + ids_of(x) : "webhook";
  if (auto push = std::get_if<change_push>(&what); push && push->what != change_push::verb::delay)
    return "push-app " + ids_of(x);
  auto change = std::get_if<change_operations>(&what);
  return change != nullptr && is_of_operator(*change) ? "operator " + ids_of(x) : "settings";
}

std::string detail_of(const give_command& x, const std::string& target, const std::string& ids) {
  if (auto key = std::get_if<add_key>(&x.what))
    return "key=" + ids + " scopes=" + scopes_in_words(key->allows) + expiry_in_words(key->expires);
  if (is_any<remove_key>(x.what))
    return "key=" + ids;
  if (auto change = std::get_if<change_operations>(&x.what);
      change != nullptr && change->what == change_operations::verb::add_operator
      && change->key.role <= operator_role::admin)
    return "role=" + std::string{operator_role_names[static_cast<size_t>(change->key.role)]}
           + expiry_in_words(change->key.expires);
  return ids == "-" || target.ends_with(" " + ids) ? "" : ids;
}

} // namespace

std::string_view name_of_key(const caller& by) {
  return by.name.empty() ? word_of(by.key) : by.name;
}

std::string subject_of(const request_body& x) {
  if (auto given = std::get_if<give_command>(&x))
    return in_words(given->to);
  if (auto way = std::get_if<ask_way>(&x))
    return in_words(way->conversation);
  if (auto followed = std::get_if<follow>(&x))
    return std::visit([](const auto& y) { return in_words(y); }, followed->rule.whom);
  if (auto backup = std::get_if<make_backup>(&x))
    return "to " + std::string{backup->directory};
  if (auto job = std::get_if<cluster_backup>(&x))
    return job->plan.target.empty() ? "schedule" : "to " + job->plan.target;
  auto level = std::get_if<change_log>(&x);
  return level != nullptr ? "level " + level->level : "node";
}

std::string_view tenant_named_in(const command_body& x) {
  if (auto key = std::get_if<add_key>(&x))
    return key->tenant;
  if (auto change = std::get_if<change_webhook>(&x))
    return change->values.tenant;
  auto list = std::get_if<list_cases>(&x);
  return list != nullptr ? list->tenant : std::string_view{};
}

record::audit audit_record_of(const caller& by, const request_body& x) {
  record::audit result{.action = "admin-" + std::string{word_of(x)},
                       .actor_kind = by.key == key_kind::api    ? "backend"
                                     : by.key == key_kind::node ? "node"
                                                                : "operator",
                       .actor = std::string{name_of_key(by)},
                       .user = user_in(x)};
  if (!result.user)
    result.target = target_of(x);
  if (auto given = std::get_if<give_command>(&x)) {
    result.tenant = tenant_named_in(given->what);
    result.detail = detail_of(*given, result.target, ids_of(x));
    result.reason = given->reason;
  } else if (auto subject = subject_of(x); !result.user && subject != result.target) {
    result.detail = std::move(subject);
  }
  return result;
}

} // namespace parley::admin
