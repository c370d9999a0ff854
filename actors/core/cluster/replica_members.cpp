#include "actors/core/cluster/replica.hpp"

#include "actors/core/cluster/placement.hpp"
#include "persistence/raft/configuration.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/limits/raft.hpp"

#include <algorithm>
#include <iterator>

// Who is in a group, and who leads it. The cluster map says who shall be; the
// leader brings in who is missing, then sends away who is too many, one step at
// a time (Ongaro's thesis, section 4.1), and last of all hands the group to who
// shall lead it. It tells all nodes what it has come to, for not every one has
// a replica.

namespace parley::core {

bool replica::is_wanted(node_id x) const {
  return std::find(wanted_.begin(), wanted_.end(), x) != wanted_.end();
}

void replica::assign(const cluster_map& map) {
  map_epoch_ = map.epoch;
  wanted_ = map.groups[options_.id.value];
  everybody_.clear();
  preferred_.clear();
  for (auto& x : map.nodes) {
    everybody_.push_back(x.id);
    if (is_wanted(x.id) && is_in_zone(x, map.preferred_zone))
      preferred_.insert(x.id);
  }
  sources_ = wanted_;
  for (auto& others : {everybody_, map.removed}) // Who is sent away may be the last that has it.
    std::copy_if(others.begin(), others.end(), std::back_inserter(sources_),
                 [this](node_id x) { return !is_wanted(x); });
  announce_at_ = {};
  elsewhere_ = false;
}

void replica::drains(node_id node, bool yes) {
  if (yes)
    draining_.insert(node);
  else
    draining_.erase(node);
  if (node == options_.group.self)
    steer_at_ = {};
}

void replica::is_unfit(node_id node, bool yes) {
  if (yes)
    unfit_.insert(node);
  else
    unfit_.erase(node);
  if (node == options_.group.self)
    steer_at_ = {};
}

bool replica::is_reluctant(node_id x) const {
  return draining_.contains(x) || unfit_.contains(x);
}

// -- the first election ---------------------------------------------------------------------

/// The founders write the entry of term 1 themselves, and every leader adds one of its own term.
bool replica::awaits_first_leader() const {
  return group_->last_term() == 1 && role_.kind == raft::role_kind::unknown;
}

bool replica::is_preferred_leader() const {
  return !wanted_.empty() && wanted_.front() == options_.group.self;
}

bool replica::may_campaign() const {
  return now_ >= open_election_at_ || is_preferred_leader() || !awaits_first_leader();
}

/// Only the first connection counts, so that an unstable link cannot postpone the election forever.
void replica::add_founder(node_id x) {
  if (connected_founders_.insert(x).second)
    open_election_at_ = now_ + limits::raft_first_election_within;
}

// -- the leader -----------------------------------------------------------------------------

bool replica::is_behind(node_id x) const {
  auto matched = group_->matched(x);
  return matched == 0 || matched + limits::raft_snapshot_trailing < group_->last_index();
}

uint64_t replica::lag() const {
  uint64_t result = 0;
  if (!group_ || role_.kind != raft::role_kind::leader)
    return result;
  for (auto& x : group_->servers())
    if (x.role == raft::server_role::voter && x.id != options_.group.self
        && !unreachable_.contains(x.id) && group_->matched(x.id) != 0)
      result = std::max(result, group_->last_index() - group_->matched(x.id));
  return result;
}

void replica::steer() {
  if (!group_ || role_.kind != raft::role_kind::leader || changing_ || map_epoch_ == 0)
    return;
  if (heir_)
    return hand_over();
  if (now_ < steer_at_)
    return;
  steer_at_ = now_ + limits::raft_steer_every;
  auto self = options_.group.self;
  if (auto heir = successor(); heir && is_reluctant(self))
    return name_heir(heir); // Whatever else there is to do is the successor's.
  if (auto heir = heir_in_preferred_zone())
    return name_heir(heir);
  auto servers = group_->servers();
  std::vector<node_id> newcomers; // That have no vote yet.
  for (auto node : wanted_) {
    auto at = std::find_if(servers.begin(), servers.end(),
                           [node](const raft::server& x) { return x.id == node; });
    if (at != servers.end() && at->role == raft::server_role::voter)
      continue;
    if (unreachable_.contains(node))
      return; // And nobody leaves before all are there.
    if (at == servers.end())
      return change(raft::change_kind::add_spare, node);
    if (at->role == raft::server_role::spare)
      return change(raft::change_kind::make_standby, node);
    newcomers.push_back(node);
  }
  // All of them have the rows before the first one votes: of two voters none may fail.
  auto lags = [this](node_id x) { return is_behind(x); };
  if (std::ranges::any_of(newcomers, lags))
    return;
  if (!newcomers.empty())
    return change(raft::change_kind::make_voter, newcomers.front());
  // Who votes from now on must be there to do so.
  if (std::any_of(wanted_.begin(), wanted_.end(),
                  [this](node_id x) { return unreachable_.contains(x); }))
    return;
  for (auto& x : servers)
    if (!is_wanted(x.id) && x.id != self) {
      change(x.role == raft::server_role::voter ? raft::change_kind::make_spare
                                                : raft::change_kind::remove,
             x.id);
      return;
    }
  // Another leader would not have kept the log for a replica that copies.
  if (wanted_.front() != self && !draining_.contains(wanted_.front())
      && !(unfit_.contains(wanted_.front()) && is_wanted(self))
      && std::ranges::none_of(wanted_, lags) && (!is_wanted(self) || now_ >= prefer_at_))
    name_heir(wanted_.front());
}

bool replica::can_take_over(node_id x) const {
  return x != options_.group.self && raft::is_voter(group_->servers(), x)
         && !unreachable_.contains(x) && !draining_.contains(x) && !is_behind(x);
}

/// Returns a fit node that can take the group over. A node that is about to end also takes an unfit
/// one. Returns nobody if all others are down, behind or about to end.
node_id replica::successor() const {
  node_id unfit;
  for (auto node : wanted_) {
    if (!can_take_over(node))
      continue;
    if (!unfit_.contains(node))
      return node;
    unfit = node;
  }
  return draining_.contains(options_.group.self) ? unfit : node_id{};
}

/// The group returns to the preferred zone even while a replica elsewhere is down, but not while
/// one catches up: only this leader has kept the log for it.
node_id replica::heir_in_preferred_zone() const {
  auto catches_up = [this](node_id x) {
    return !unreachable_.contains(x) && group_->keeps_log_for(x) && is_behind(x);
  };
  if (preferred_.empty() || preferred_.contains(options_.group.self) || now_ < prefer_at_
      || std::ranges::any_of(wanted_, catches_up))
    return {};
  for (auto node : wanted_)
    if (preferred_.contains(node) && can_take_over(node) && !unfit_.contains(node))
      return node;
  return {};
}

void replica::put_off_handing_over() {
  prefer_at_ = now_ + limits::raft_prefer_after
               + raft::moment{random_() % raft::moment{limits::raft_prefer_spread}.count()};
}

void replica::name_heir(node_id x) {
  end_waiting();
  propose(); // The heir would never get these.
  if (!group_)
    return;
  heir_ = last_heir_ = x;
  heir_until_ = now_ + election_timeout();
  hand_over();
}

void replica::change(raft::change_kind what, node_id who) {
  changing_ = group_->change(what, who, ++changes_, now_) == raft::verdict::accepted;
}

/// Lets the heir lead: proposals wait until it does, or has not for the time of
/// an election.
void replica::hand_over() {
  if (now_ >= heir_until_) {
    heir_ = {};
    prefer_at_ = now_ + limits::raft_prefer_after;
    return propose();
  }
  if (group_->proposals_in_flight() == 0)
    group_->transfer(heir_, now_);
}

/// hand_over() waits for the proposals, a change of members and the barrier, and all of them need
/// this node's disk. The followers get the entries without it.
void replica::resign_if_unfit() {
  auto heir =
    unfit_.contains(options_.group.self) && group_->is_elected() ? successor() : node_id{};
  if (!heir)
    return resign_at_.reset();
  if (!resign_at_)
    resign_at_ = now_ + election_timeout();
  if (now_ >= *resign_at_)
    group_->resign(heir);
}

void replica::announce() {
  if (!group_ || role_.kind != raft::role_kind::leader || now_ < announce_at_ || map_epoch_ == 0)
    return;
  announce_at_ = now_ + limits::raft_announce_every;
  auto bytes = encode(raft::leading{role_.term, map_epoch_, group_->servers()});
  for (auto node : everybody_)
    out_->messages.push_back({node, {options_.id, bytes, node_message_kind::leading}});
}

// -- everybody else -------------------------------------------------------------------------

void replica::hear(node_id from, const raft::leading& x) {
  if (role_.kind == raft::role_kind::leader)
    return;
  auto self = options_.group.self;
  auto is_in = std::any_of(x.servers.begin(), x.servers.end(),
                           [self](const raft::server& y) { return y.id == self; });
  // Not by the current term: who was sent away unheard calls elections of ever
  // higher ones. By the log: had another leader asked this one in again, there
  // would be an entry of its term.
  auto newest = group_ ? group_->last_term() : 0;
  if ((group_ || copy_) && !is_in && !is_wanted(self) && x.map_epoch >= map_epoch_
      && x.term >= newest)
    retire();
  if (x.term < role_.term)
    return;
  heard_at_ = now_;
  if (role_.kind != raft::role_kind::unknown && !hearsay_)
    return; // The group knows by itself.
  take_role({raft::role_kind::follower, from, x.term});
  hearsay_ = true;
}

void replica::forget_hearsay() {
  if (hearsay_
      && (unreachable_.contains(role_.leader) || now_ - heard_at_ >= limits::raft_forget_after))
    take_role({raft::role_kind::unknown, {}, role_.term});
}

/// Gives the rows back. What was promised in votes is kept: this node may be
/// asked in again.
void replica::retire() {
  group_.reset();
  copy_.reset();
  turn_.reset();
  effect rows;
  rows.cleared.push_back(keys::everything(options_.id));
  rows.erase(keys::applied(options_.id));
  rows.erase(keys::replacing(options_.id));
  append_rows(std::move(rows));
  effect log;
  log.cleared.push_back(keys::log_entries(options_.id, 0, UINT64_MAX - 1));
  log.erase(keys::snapshot(options_.id));
  append_log(std::move(log), 0);
  take_role({raft::role_kind::unknown, {}, 0}); // Of a group that it hears of only.
}

} // namespace parley::core
