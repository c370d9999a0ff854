#include "schema/admin/admin_rights.hpp"

#include "schema/admin/admin_table.hpp"
#include "schema/admin/admin_words.hpp"

#include <array>

namespace parley::admin {

namespace {

std::string_view why_not_viewer(const request_body& x, rights::key_set allowed) {
  if (allowed == rights::moderators)
    return "cases need moderator.key or admin.key";
  if (allowed == rights::webhook_keys)
    return "webhooks need admin.key";
  if (std::holds_alternative<ask_log>(x) || std::holds_alternative<ask_audit>(x))
    return "reading logs requires admin.key";
  auto given = std::get_if<give_command>(&x);
  if (given != nullptr
      && is_any<change_push, show_push, test_push, show_setup, explain_delivery>(given->what))
    return "push notifications need admin.key";
  return word_of(x).empty() ? "this needs admin.key" : "this key is read-only";
}

} // namespace

key_kind kind_of(operator_role x) {
  return x == operator_role::admin       ? key_kind::full
         : x == operator_role::moderator ? key_kind::moderator
                                         : key_kind::viewer;
}

std::string_view word_of(key_kind x) {
  constexpr std::array<std::string_view, 5> words{"full", "viewer", "moderator", "api", "node"};
  auto at = static_cast<size_t>(x);
  return at < words.size() ? words[at] : "unknown";
}

std::string_view why_not(key_kind key, const request_body& x) {
  if (key > key_kind::node)
    return "this node does not know the kind of this key";
  auto& rule = rights::rule_for(x);
  auto allowed = word_of(x).empty() ? rule.reads : rule.orders;
  if ((allowed & rights::set_of(key)) != 0)
    return {};
  if (allowed == rights::nodes)
    return "this request is internal to the cluster's nodes";
  if (key == key_kind::moderator)
    return "this key can only read and decide moderation cases";
  if (key == key_kind::api)
    return "on this port, an API key can only manage webhooks";
  return why_not_viewer(x, allowed);
}

} // namespace parley::admin
