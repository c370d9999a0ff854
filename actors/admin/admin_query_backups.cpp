#include "actors/admin/admin_query.hpp"
#include "actors/carry.hpp"
#include "actors/core/settings/operations_changes.hpp"
#include "actors/core/settings/takeover_changes.hpp"
#include "actors/spawn.hpp"
#include "schema/limits/operators.hpp"

#include <utility>

// Operators' keys, and backups of the whole cluster. The jobs run on threads of the node
// (node/backup/); the query only holds the replicas for them.

namespace parley {

namespace {

status check_takeover(const directory& dir) {
  auto own = dir.incarnation.load();
  if (!own)
    return {ec::retry, "this node has not joined its cluster yet"};
  if (own->id == incarnation::original)
    return {ec::forbidden, "this is the original, and only a restored deployment can take over"};
  if (own->copy)
    return {ec::forbidden, "a copy cannot take over: restore again, with --restore-as takeover"};
  return {};
}

} // namespace

/// If not, the operator is told why.
bool admin_query_state::has_operations() {
  auto code = dir_->refusal_for(record::format_with_operations);
  if (code != ec::none)
    refuse(code, "operators' keys and cluster backups need disk format "
                   + std::to_string(record::format_with_operations) + " on all nodes");
  return code == ec::none;
}

/// If not, the operator is told why.
bool admin_query_state::admit(const change_operations& x) {
  if (!has_operations())
    return false;
  auto schedules = x.what == change_operations::verb::schedule && !x.plan.target.empty();
  auto usable = schedules ? endpoint_->check_backup_target(x.plan.target) : status{};
  if (auto code = dir_->refusal_for(record::format_with_shipping);
      schedules && x.plan.continuous && code != ec::none)
    usable = {code, "continuous backup needs disk format "
                      + std::to_string(record::format_with_shipping) + " on all nodes"};
  if (x.what == change_operations::verb::take_over)
    usable = check_takeover(*dir_);
  if (!usable.ok())
    refuse(usable.code, usable.text);
  return usable.ok();
}

/// Returns false, and tells the operator to try again, if this node has not read them yet.
bool admin_query_state::knows_settings() {
  auto known = dir_->settings_known();
  if (!known.ok())
    refuse(known.code, known.text);
  return known.ok();
}

/// The question does not wait for this write, so a key also works without a quorum.
void admin_query_state::note_use_of_key() {
  if (by_.hops != 0 || !by_.name.starts_with(admin_endpoint::operator_mark)
      || dir_->refusal_for(record::format_with_audit) != ec::none)
    return;
  auto name = by_.name.substr(admin_endpoint::operator_mark.size());
  if (!endpoint_->has_unnoted_use(name, now_of(self)))
    return;
  admin::give_command note{admin::every_shard{},
                           change_operations{change_operations::verb::note_use, {name}}};
  spawn_admin_query(self->system(),
                    {admin::encode(admin::request{1, note}), {"this node", admin::key_kind::node}},
                    {}, endpoint_);
}

void admin_query_state::ask(const admin::ask_operators&) {
  if (knows_settings())
    answer(core::describe_operators(dir_->operations()));
}

void admin_query_state::ask(const admin::ask_backups&) {
  if (!knows_settings())
    return;
  auto known = dir_->operations();
  auto shown = core::describe_backups(known);
  auto shipping = endpoint_->describe_shipping();
  shown.insert(shown.end() - 1, shipping.begin(), shipping.end()); // The list of backups is last.
  shown.insert(shown.begin(),
               core::describe_incarnation(dir_->standing().value_or(standing{}), known.takeover));
  answer(std::move(shown));
}

void admin_query_state::ask(const admin::cluster_backup& x) {
  if (x.what == admin::cluster_backup::verb::cancel) {
    auto of_node = endpoint_->backups->cancel();
    return answer(facts{{"cancelled", endpoint_->cancel_cluster_backup().ok() || of_node}});
  }
  if (x.what != admin::cluster_backup::verb::ask) {
    if (!has_operations() || !knows_settings())
      return;
    if (auto begun = endpoint_->begin_cluster_backup(x); !begun.ok())
      return refuse(begun.code, begun.text);
  }
  answer(endpoint_->cluster_backups->now());
}

void admin_query_state::ask(const admin::backup_step& x) {
  using verb = admin::backup_step::verb;
  if (dir_->replicas.empty())
    return take_step(shard_set{}.set());
  if (x.what != verb::hold && x.what != verb::release && x.what != verb::cut) {
    shard_set led;
    for (size_t i = 0; i < shard_count; ++i)
      led[i] = dir_->groups[i].leader == dir_->self.value;
    return take_step(led);
  }
  auto order = x.what == verb::cut       ? hold_order::verb::settle
               : x.what == verb::release ? hold_order::verb::release
                                         : hold_order::verb::hold;
  missing_ = shard_count;
  for (size_t i = 0; i < shard_count; ++i)
    detail::send_home(self, dir_->replicas[i], hold_order{x.id, order});
  wait(limits::report_within);
}

void admin_query_state::add(const hold_report& x) {
  held_[x.shard.value] = x.holds;
  if (--missing_ == 0)
    take_step(held_);
}

void admin_query_state::take_step(shard_set shards) {
  admin::backup_part part{shards};
  auto done = endpoint_->take_backup_step(std::get<admin::backup_step>(question_), part);
  part.time = now_of(self).wall;
  part.beat = dir_->backlog->beat();
  if (done.ok())
    return answer(std::move(part));
  refuse(done.code, "node " + std::to_string(dir_->self.value) + ": " + done.text);
}

} // namespace parley
