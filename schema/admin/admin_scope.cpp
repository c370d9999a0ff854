#include "schema/admin/admin_scope.hpp"

#include "schema/limits/operators.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/webhooks.hpp"

#include <type_traits>

namespace parley::admin {

namespace {

template <class... Ts>
bool is_one_of(const request_body& x) {
  return (std::holds_alternative<Ts>(x) || ...);
}

bool is_about_the_node(const request_body& x) {
  if (auto given = std::get_if<give_command>(&x))
    return std::holds_alternative<the_journal>(given->to)
           || std::holds_alternative<shard_id>(given->to)
           || std::holds_alternative<node_id>(given->to);
  if (auto backup = std::get_if<cluster_backup>(&x))
    return backup->what == cluster_backup::verb::ask
           || backup->what == cluster_backup::verb::cancel;
  if (auto list = std::get_if<list_entries>(&x))
    return list->what == list_entries::kind::tenant_traffic
           || list->what == list_entries::kind::stalls || list->what == list_entries::kind::jobs;
  if (auto backup = std::get_if<make_backup>(&x))
    return backup->directory.empty();
  return is_one_of<ask_status, ask_cluster, list_workers, ask_figures, follow, stop_following,
                   ask_steps, renew, compact, change_log, ask_log, ask_operators, ask_secrets,
                   backup_step>(x);
}

} // namespace

std::string_view why_not_at_several(const request_body& x) {
  if (std::holds_alternative<start_drain>(x))
    return "a drain is for one node: give its number";
  return is_about_the_node(x) ? "" : "this command is not for each node: leave out --at all";
}

std::chrono::milliseconds delay_of(const request_body& x) {
  if (auto relayed = std::get_if<at_nodes>(&x)) {
    auto inner = decode_request(relayed->request);
    auto is_plain = inner && !std::holds_alternative<at_nodes>(inner->body);
    return is_plain ? delay_of(inner->body) : std::chrono::milliseconds{};
  }
  auto given = std::get_if<give_command>(&x);
  auto asked = given != nullptr ? std::get_if<ask_dispatcher>(&given->what) : nullptr;
  if (asked != nullptr && asked->what == ask_dispatcher::verb::test)
    return limits::webhook_answer_within;
  if (given != nullptr && std::holds_alternative<test_push>(given->what))
    return limits::push_leaves_within + limits::push_answer_within;
  auto list = std::get_if<list_workers>(&x);
  return std::min<std::chrono::milliseconds>(
    std::chrono::milliseconds{list == nullptr ? 0 : list->over_ms}, limits::workers_counted_for);
}

} // namespace parley::admin
