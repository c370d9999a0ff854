#include "actors/admin/admin_query.hpp"
#include "actors/admin/shard_facts.hpp"
#include "schema/admin/erasure_progress.hpp"
#include "schema/limits/operators.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <utility>

// How far an erasure is. Each question goes the whole way, so nothing is kept between two:
//
//   count the orders in all shards -> some: `hiding`
//                                  -> none: `hidden` -> ask the purgers of all nodes that are up
//                                                       -> all are done: `erased`

namespace parley {

namespace {

using erasure_stage = admin::erasure_progress::stage;

/// Shards are not counted at one moment. A recall frees a file by an order in another shard, which
/// the first count may have passed.
constexpr unsigned empty_counts_needed = 2;

bool is_in_state(const fact& node, std::string_view state) {
  auto word = node.facts.empty() ? nullptr : std::get_if<std::string>(&node.facts.front().value);
  return word != nullptr && *word == state;
}

int64_t number_of_node(const fact& node) {
  auto number = std::get_if<int64_t>(&node.value);
  return number == nullptr ? 0 : *number;
}

bool is_any_in_state(const facts& nodes, std::string_view state) {
  return std::ranges::any_of(nodes, [state](const fact& x) { return is_in_state(x, state); });
}

} // namespace

void admin_query_state::ask(const admin::ask_erasure& x) {
  if (!has_safety())
    return;
  audited_ = {}; // Only the last of many questions.
  x.hidden&& x.purge != 0 ? begin_purges() : count_orders();
}

void admin_query_state::count_orders() {
  wait(limits::report_within);
  send_to_every_shard(std::get<admin::ask_erasure>(question_).about);
}

void admin_query_state::orders_counted(const admin::ask_erasure& x) {
  if (refusal_ != ec::none)
    return refuse(refusal_);
  auto orders = std::get<int64_t>(sum_of(std::exchange(found_, {})).value);
  if (orders != 0)
    return answer(admin::erasure_progress{erasure_stage::hiding, orders}.to_facts());
  if (++empty_counts_ < empty_counts_needed)
    return count_orders();
  if (x.purge == 0)
    return answer(admin::erasure_progress{erasure_stage::hidden}.to_facts());
  begin_purges();
}

void admin_query_state::begin_purges() {
  wait(limits::report_within);
  if (!dir_->controller)
    return purge_on({dir_->self}, {});
  ask_controller({});
}

void admin_query_state::purge_on(const std::vector<node_id>& up, std::vector<node_id> away) {
  purging_ = up;
  away_ = std::move(away);
  missing_ = up.size();
  wait(limits::report_within);
  for (auto node : up) {
    node_message order{map_group, admin::encode(admin::request{next_ticket(), question_}),
                       node_message_kind::purge};
    if (node == dir_->self)
      caf::anon_send(dir_->purger, peer_message{node, std::move(order)});
    else if (auto peer = dir_->peers.find(node))
      caf::anon_send(peer, std::move(order));
  }
}

void admin_query_state::show_purges() {
  for (auto node : purging_)
    if (std::ranges::count(found_, static_cast<int64_t>(node.value), number_of_node) == 0)
      found_.push_back({"node", node.value, {{"state", "purging"}}});
  std::ranges::sort(found_, {}, number_of_node);
  facts away;
  for (auto node : away_)
    away.push_back({"node", node.value});
  auto has_failed = is_any_in_state(found_, "failed");
  auto state = is_any_in_state(found_, "purging")    ? erasure_stage::hidden
               : is_any_in_state(found_, "evidence") ? erasure_stage::evidence
                                                     : erasure_stage::erased;
  if (has_failed || state != erasure_stage::hidden)
    audited_ = order_;
  if (has_failed)
    return refuse(ec::storage_failed, "a node could not purge its disk: see not-purged in its log");
  answer(admin::erasure_progress{state, 0, std::move(found_), std::move(away)}.to_facts());
}

} // namespace parley
