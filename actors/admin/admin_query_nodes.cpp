#include "actors/admin/admin_query.hpp"
#include "actors/spawn.hpp"
#include "schema/admin/admin_scope.hpp"
#include "schema/admin/merged_facts.hpp"
#include "schema/limits/operators.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <utility>

// Questions for other nodes. The whole question travels, with its caller, to an admin query there:
//
//   admin query --ask--> peer ===> peer --> admin query: decides, and writes the audit log
//               <-answer-- peer <=== peer <--+
//
// A question is sent once. If no answer comes, the operator is told that its outcome is unknown.

namespace parley {

namespace {

frame refusal_of_node(ec code, node_id node, std::string_view why) {
  auto text = "node " + std::to_string(node.value) + " " + std::string{why};
  return admin::encode(admin::reply{0, admin::error{code, text}});
}

/// Returns the facts of the nodes that gave some, and adds the others to `silent`.
std::vector<facts> facts_among(const admin::node_answers& all, facts& silent) {
  std::vector<facts> result;
  for (auto& x : all.items) {
    auto reply = admin::decode_reply(x.reply);
    if (auto found = reply ? std::get_if<facts>(&reply->body) : nullptr)
      result.push_back(std::move(*found));
    else
      silent.emplace_back("node", x.node.value);
  }
  return result;
}

void add_silent_nodes(facts silent, facts& to) {
  if (fact::list count{silent.size()}; count.count != 0)
    to.emplace_back("silent-nodes", count, std::move(silent));
}

time_us time_of_step(const fact& x) {
  auto time = x.facts.empty() ? nullptr : std::get_if<fact::moment>(&x.facts.front().value);
  return time == nullptr ? 0 : time->at;
}

} // namespace

// -- the node that was asked ------------------------------------------------------------------

std::vector<node_id> admin_query_state::all_nodes() const {
  std::vector<node_id> result{dir_->self};
  for (auto& [node, peer] : dir_->peers.all())
    if (!dir_->peers.was_removed(node))
      result.push_back(node);
  std::ranges::sort(result);
  return result;
}

void admin_query_state::ask(const admin::at_nodes& x) {
  auto inner = admin::decode_request(x.request);
  if (!inner || std::holds_alternative<admin::at_nodes>(inner->body) || by_.hops != 0)
    return refuse(ec::malformed);
  if (std::holds_alternative<admin::open_dashboard>(inner->body))
    return refuse(ec::malformed, "each node's dashboard shows all nodes: leave out --at");
  auto nodes = x.nodes.empty() ? all_nodes() : x.nodes;
  if (auto why = admin::why_not_at_several(inner->body); x.nodes.size() != 1 && !why.empty())
    return refuse(ec::malformed, why);
  ask_nodes(nodes, x.request, x.nodes.empty() ? limits::all_nodes_within : limits::node_within);
}

/// Has the node that leads a shard, or that has a session, answer in this one's place.
void admin_query_state::pass_on(node_id to) {
  if (by_.hops >= limits::admin_hops)
    return refuse(ec::retry, "the leader of its shard is changing: ask again");
  passed_on_ = true;
  ask_nodes({to}, bytes_, limits::node_within);
}

/// Returns an empty frame if the node can be asked.
frame admin_query_state::why_not_asked(node_id node) const {
  if (node == dir_->self)
    return {};
  if (!dir_->peers.find(node))
    return refusal_of_node(ec::no_request, node, "is not in the cluster");
  auto info = dir_->peers.info_of(node);
  if (info && info->reads < record::format_with_operations)
    return refusal_of_node(ec::forbidden, node, "runs an older build: connect to it directly");
  // A node may be known to lead a moment before it has said what it is.
  return info || passed_on_ ? frame{} : refusal_of_node(ec::unresponsive, node, "is unreachable");
}

void admin_query_state::ask_nodes(const std::vector<node_id>& nodes, const frame& request,
                                  std::chrono::milliseconds patience) {
  auto by = by_;
  ++by.hops;
  missing_ = 0;
  asks_nodes_ = true;
  answers_.asked = dir_->self;
  for (auto node : nodes) {
    if (std::ranges::count(answers_.items, node, &admin::node_answer::node) != 0)
      continue;
    if (!answers_.items.emplace_back(admin::node_answer{node, why_not_asked(node)}).reply.empty())
      continue;
    ++missing_;
    node_message question{
      map_group, admin::encode(admin::request{next_ticket(), admin::at_nodes{{}, request, {}, by}}),
      node_message_kind::ask};
    if (node == dir_->self)
      take_question_of_node(*dir_, {node, std::move(question)});
    else if (auto peer = dir_->peers.find(node))
      caf::anon_send(peer, std::move(question));
  }
  if (missing_ == 0)
    return show_answers();
  wait(patience + admin::delay_of(question_));
}

void admin_query_state::add(const peer_message& x) {
  auto at = std::ranges::find(answers_.items, x.from, &admin::node_answer::node);
  if (at == answers_.items.end())
    return;
  at->reply = x.what.bytes;
  if (passed_on_)
    audited_ = {}; // That node has written the line.
  if (--missing_ == 0)
    show_answers();
}

void admin_query_state::answer_as(const admin::node_answer& x) {
  auto reply = admin::decode_reply(x.reply);
  reply ? answer(std::move(reply->body)) : refuse(ec::internal);
}

void admin_query_state::show_answers() {
  for (auto& x : answers_.items)
    if (x.reply.empty())
      x.reply = refusal_of_node(passed_on_ ? ec::retry : ec::unresponsive, x.node,
                                "did not answer in time; the outcome is unknown");
  if (passed_on_)
    return answer_as(answers_.items.front());
  auto relayed = std::get_if<admin::at_nodes>(&question_);
  if (relayed == nullptr)
    return show_way();
  auto inner = admin::decode_request(relayed->request)->body;
  auto workers = std::get_if<admin::list_workers>(&inner);
  if (!relayed->merged
      || (workers == nullptr && !std::holds_alternative<admin::ask_figures>(inner)))
    return answer(std::move(answers_));
  facts silent;
  auto found = facts_among(answers_, silent);
  if (answers_.items.size() == 1 || found.empty())
    return answer_as(answers_.items.front());
  auto merged = workers != nullptr ? admin::merge_workers(std::move(found), *workers)
                                   : admin::merge_figures(std::move(found));
  add_silent_nodes(std::move(silent), merged);
  answer(std::move(merged));
}

// -- the way of a message over all nodes ------------------------------------------------------

void admin_query_state::ask_for_steps(conversation_id conversation, seq_t seq) {
  ask_nodes(all_nodes(), admin::encode(admin::request{1, admin::ask_steps{conversation, seq}}),
            limits::all_nodes_within);
}

void admin_query_state::show_way() {
  facts silent;
  facts steps;
  for (auto& of_node : facts_among(answers_, silent))
    std::ranges::move(of_node, std::back_inserter(steps));
  std::ranges::stable_sort(steps, {}, time_of_step);
  fact::list all{steps.size()};
  found_.emplace_back("way", all, std::move(steps));
  add_silent_nodes(std::move(silent), found_);
  answer(std::move(found_));
}

// -- the node that answers --------------------------------------------------------------------

void take_question_of_node(directory& dir, const peer_message& x) {
  auto endpoint = dir.operators.load().lock();
  auto asked = admin::decode_request(x.what.bytes);
  auto relayed = asked ? std::get_if<admin::at_nodes>(&asked->body) : nullptr;
  if (endpoint && relayed != nullptr && admin::decode_request(relayed->request))
    spawn_admin_query(dir.journal->home_system(),
                      {.bytes = relayed->request, .by = relayed->by, .ticket = asked->number}, {},
                      std::move(endpoint));
}

void take_answer_of_node(directory& dir, peer_message x) {
  if (auto reply = admin::decode_reply(x.what.bytes))
    if (auto query = dir.queries.take(reply->number))
      caf::anon_send(query, std::move(x));
}

void admin_query_state::answer_node(directory& dir, uint64_t ticket, const frame& bytes) {
  node_message reply{map_group, bytes, node_message_kind::answer};
  if (auto node = node_of_ticket(ticket); node == dir.self)
    take_answer_of_node(dir, {node, std::move(reply)});
  else if (auto peer = dir.peers.find(node))
    caf::anon_send(peer, std::move(reply));
}

} // namespace parley
