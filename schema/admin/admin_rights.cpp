#include "schema/admin/admin_rights.hpp"

#include "schema/admin/admin_words.hpp"

#include <array>

namespace parley::admin {

namespace {

bool is_for_moderators(const request_body& x) {
  if (auto erasure = std::get_if<ask_erasure>(&x))
    return erasure->purge == 0;
  auto given = std::get_if<give_command>(&x);
  return given != nullptr
         && is_any<list_cases, show_case, read_case_file, decide_case>(given->what);
}

bool is_for_nodes(const request_body& x) {
  auto given = std::get_if<give_command>(&x);
  auto change = given != nullptr ? std::get_if<change_operations>(&given->what) : nullptr;
  return std::holds_alternative<backup_step>(x)
         || (given != nullptr && is_any<revoke_access, suspend_tenant>(given->what))
         || (change != nullptr && change->what > change_operations::verb::schedule
             && change->what != change_operations::verb::take_over);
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
  if (key != key_kind::node && is_for_nodes(x))
    return "this request is internal to the cluster's nodes";
  if (key != key_kind::api
      && (std::holds_alternative<at_nodes>(x) || std::holds_alternative<open_dashboard>(x)))
    return {}; // Each request that follows is checked.
  if (key == key_kind::viewer && std::holds_alternative<ask_log>(x))
    return "reading logs requires admin.key";
  if (key == key_kind::moderator && !is_for_moderators(x))
    return "this key can only read and decide moderation cases";
  auto given = std::get_if<give_command>(&x);
  auto of_webhooks = given != nullptr && is_of_webhooks(given->what);
  if (key == key_kind::api && !of_webhooks)
    return "on this port, an API key can only manage webhooks";
  if (key == key_kind::viewer && of_webhooks) // A URL may be a secret, and a listener gets texts.
    return "webhooks need admin.key";
  if (key == key_kind::viewer && given != nullptr
      && is_any<change_push, show_push, test_push, show_setup, explain_delivery>(given->what))
    return "push notifications need admin.key";
  if (key == key_kind::viewer && !word_of(x).empty())
    return is_for_moderators(x) ? "cases need moderator.key or admin.key" : "this key is read-only";
  return {};
}

} // namespace parley::admin
