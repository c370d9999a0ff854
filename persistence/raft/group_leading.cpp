#include "persistence/raft/group.hpp"

#include "persistence/raft/configuration.hpp"
#include "schema/assertion.hpp"
#include "schema/limits/raft.hpp"

#include <algorithm>
#include <utility>

// What only a leader does.

namespace parley::raft {

namespace {

/// Nothing if the step does not fit these servers.
std::optional<configuration> changed(configuration servers, change_kind what, node_id who) {
  auto at = std::ranges::find(servers, who, &server::id);
  auto role = what == change_kind::make_voter     ? server_role::voter
              : what == change_kind::make_standby ? server_role::standby
                                                  : server_role::spare;
  if ((at == servers.end()) != (what == change_kind::add_spare))
    return std::nullopt;
  if (what == change_kind::add_spare)
    servers.push_back({who, role});
  else if (what == change_kind::remove)
    servers.erase(at);
  else if (std::exchange(at->role, role) == role)
    return std::nullopt;
  return servers;
}

} // namespace

/// A barrier commits the entries of earlier terms (section 8 of the paper).
void group::begin_term() {
  log_entry barrier{term(), entry_kind::barrier, {}};
  if (library_.last_index() == log_.last())
    library_.submit(barrier);
  log_.append(barrier);
  leading_.emplace(log_.last());
  elect_at_.reset();
  feed_members();
}

void group::end_term() {
  for (auto& x : leading_->proposals)
    out_.pending().proposals.push_back({x.token, 0});
  if (leading_->change)
    end_change(false);
  reads_.give_up();
  leading_.reset();
}

bool group::serves() const {
  return out_.is_open() && leading_ && applied_ >= leading_->barrier;
}

index_t group::submit(entry_kind kind, std::string_view data) {
  PARLEY_ASSERT(leading_);
  log_entry entry{term(), kind, data};
  library_.submit(entry);
  log_.append(entry);
  return log_.last();
}

verdict group::propose(const frame& data, uint64_t token, moment now) {
  now_ = now;
  if (!out_.is_open() || !leading_)
    return verdict::not_leader;
  if (data.empty() || data.size_bytes() > limits::largest_entry_bytes)
    return verdict::too_large;
  if (proposals_in_flight() >= options_.proposals)
    return verdict::busy;
  leading_->proposals.push_back({token, submit(entry_kind::command, data.bytes())});
  return verdict::accepted;
}

void group::end_what_is_applied() {
  auto& proposals = leading_->proposals;
  for (; !proposals.empty() && proposals.front().index <= applied_; proposals.pop_front())
    out_.pending().proposals.push_back(proposals.front());
  if (leading_->change)
    advance_change();
}

void group::confirm_leadership(uint64_t token, moment now) {
  now_ = now;
  if (serves())
    reads_.add(token, term(), applied_);
  else
    out_.pending().reads.push_back({token, 0});
}

verdict group::transfer(node_id to, moment now) {
  now_ = now;
  if (!out_.is_open() || !leading_)
    return verdict::not_leader;
  if (leading_->change || applied_ < log_.last() || to == options_.self)
    return verdict::busy;
  resign(to);
  return verdict::accepted;
}

void group::resign(node_id to) {
  PARLEY_ASSERT(is_elected());
  out_.post(to, term(), timeout_now{last_index(), last_term()});
}

// -- members ------------------------------------------------------------------------------

verdict group::change(change_kind what, node_id who, uint64_t token, moment now) {
  now_ = now;
  if (!out_.is_open() || !leading_)
    return verdict::not_leader;
  auto next = changed(servers(), what, who);
  if (!next || !may_change_to(*next))
    return verdict::busy;
  leading_->change = {token, who, *std::move(next), 0};
  if (what == change_kind::make_voter && matched(who) < log_.last())
    library_.catch_up(who); // Thesis 4.2.1.
  else
    submit_change();
  feed_members();
  return verdict::accepted;
}

bool group::may_change_to(const configuration& x) const {
  if (options_.guards.change_after_own_commit && !serves()) // G10
    return false;
  return !leading_->change && is_voter(x, options_.self) && x.size() <= limits::raft_servers
         && count_voters(x) >= std::min(count_voters(servers()), options_.voters_min);
}

void group::submit_change() {
  commit_configuration_at(log_.last());
  auto& change = *leading_->change;
  change.index = submit(entry_kind::configuration, encode_configuration(change.servers));
}

void group::advance_change() {
  auto& change = *leading_->change;
  if (change.index != 0) {
    if (change.index <= applied_)
      end_change(true);
  } else if (auto state = library_.catch_up_of(change.who);
             state == library::catch_up_state::done) {
    submit_change();
  } else if (state == library::catch_up_state::failed) {
    end_change(false);
    feed_members();
  }
}

void group::end_change(bool done) {
  out_.pending().changes.push_back({std::exchange(leading_->change, {})->token, done});
}

/// All but spares get the log, and so does a spare that is to become a voter.
void group::feed_members() {
  auto before = std::exchange(leading_->feeds, {});
  for (auto& [id, role] : leading_->change ? leading_->change->servers : servers())
    if (id != options_.self && role != server_role::spare) {
      before.try_emplace(id, options_, log_, out_, id, term(), now_);
      leading_->feeds.insert(before.extract(id));
    }
}

} // namespace parley::raft
