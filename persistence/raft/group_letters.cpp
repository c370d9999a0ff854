#include "persistence/raft/group.hpp"

#include "persistence/raft/configuration.hpp"

#include <algorithm>
#include <compare>

// The way of a letter to libraft, past most of the guards of guards.hpp.

namespace parley::raft {

void group::receive(const frame& bytes, moment now) {
  now_ = now;
  auto x = decode_message(bytes.bytes());
  if (!out_.is_open() || !x || x->to != options_.self || x->from == options_.self)
    return;
  std::visit([this, &x](auto& body) { hear(*x, body); }, x->body);
  settle();
}

// -- elections ----------------------------------------------------------------------------

void group::hear(const message& x, request_vote& body) {
  // G12. libraft forgets a dead leader only when it calls an election itself.
  if (!votes() && now_ - heard_leader_at_ >= options_.election)
    body.disrupt_leader = true;
  library_.receive(x);
  if (!library_.leader() && outranks(x.from, body))
    elect_at_ = now_;
}

/// Whether this replica refuses `rival` and would get its vote: it has the newer log, or the lower
/// number after a split vote. Of two replicas only one does, so their next election does not split.
bool group::outranks(node_id rival, const request_vote& x) const {
  auto newer =
    std::pair{last_term(), last_index()} <=> std::pair{x.last_log_term, x.last_log_index};
  auto is_split = library_.is_candidate() && !x.pre_vote;
  return std::is_gt(newer) || (std::is_eq(newer) && is_split && options_.self < rival);
}

void group::hear(const message& x, const request_vote_result&) {
  if (library_.is_candidate() || !options_.guards.ignore_late_votes) // N4
    library_.receive(x);
}

void group::hear(const message& x, const timeout_now&) {
  if (votes())
    library_.receive(x);
}

// -- from the leader ----------------------------------------------------------------------

/// Whether the log may change by this letter. If not, it has been answered.
bool group::follow(const message& x) {
  if (x.term < term() && options_.guards.acknowledge_nothing_to_old_leaders) { // N3
    out_.post(x.from, term(), append_entries_result{});
    return false;
  }
  if (x.term == term() && leading_)
    return false; // No replica sends that, and libraft would not survive it.
  heard_leader_at_ = now_;
  if (out_.reaches(x.from)) // Its last letters can arrive after the connection broke.
    elect_at_.reset();
  if (installing_)
    library_.receive({x.from, x.to, x.term, append_entries{}});
  return !installing_;
}

void group::hear(const message& x, const install_snapshot& body) {
  if (!follow(x) || !options_.may_copy() || !library_.receive(x).snapshot)
    return;
  marking_.reset();
  installing_ = body.snapshot;
  out_.pending().install = {body.snapshot, x.from};
}

void group::hear(const message& x, append_entries& body) {
  if (!std::ranges::all_of(body.entries, is_well_formed) || !follow(x))
    return;
  if (!first_commit_heard_)
    first_commit_heard_ = body.leader_commit;
  if (options_.guards.skip_committed_entries) // G11
    skip_committed(body);
  for (;;) {
    auto rest = split_before_configuration(body); // N1
    append(x, body);
    if (!rest || !out_.is_open())
      return;
    body = *std::move(rest);
  }
}

void group::skip_committed(append_entries& x) const {
  auto commit = commit_index();
  if (x.prev_log_index >= commit)
    return;
  auto known = std::min<size_t>(commit - x.prev_log_index, x.entries.size());
  x.entries.erase(x.entries.begin(), x.entries.begin() + static_cast<ptrdiff_t>(known));
  x.prev_log_index = commit;
  x.prev_log_term = log_.term_at(commit);
}

/// Takes off `x` what begins with a configuration that is not its first entry.
std::optional<append_entries> group::split_before_configuration(append_entries& x) const {
  auto& entries = x.entries;
  if (entries.empty() || !options_.guards.split_before_configurations)
    return std::nullopt;
  auto at = std::ranges::find(entries.begin() + 1, entries.end(), entry_kind::configuration,
                              &log_entry::kind);
  if (at == entries.end())
    return std::nullopt;
  std::vector rest(at, entries.end());
  entries.erase(at, entries.end());
  return {
    {x.prev_log_index + entries.size(), entries.back().term, x.leader_commit, std::move(rest)}};
}

void group::append(const message& x, const append_entries& body) {
  auto before = body.prev_log_index;
  if (!body.entries.empty() && body.entries.front().kind == entry_kind::configuration
      && log_.term_at(before) == body.prev_log_term
      && options_.guards.commit_previous_configuration) // N2
    commit_configuration_at(before);
  auto from = library_.receive(x).entries_from;
  if (from == 0)
    return;
  log_.truncate(from);
  for (auto i = from - before - 1; i < body.entries.size(); ++i)
    log_.append(body.entries[i]);
}

/// A leader appends a configuration only when the one before is committed. libraft needs to
/// know that no sooner: it goes back to that one if the new one is replaced.
void group::commit_configuration_at(index_t index) {
  if (auto& [since, servers] = log_.configuration_at(index); since != 0)
    library_.committed(since, servers);
}

void group::hear(const message& x, const confirm& body) {
  if (x.term == term())
    out_.post(x.from, term(), confirm_result{body.round});
}

// -- from followers -----------------------------------------------------------------------

void group::hear(const message& x, const append_entries_result& body) {
  if (leading_ && x.term == term())
    if (auto at = leading_->feeds.find(x.from); at != leading_->feeds.end())
      at->second.hear(body, now_);
  library_.receive(x);
}

void group::hear(const message& x, const confirm_result& body) {
  if (x.term == term())
    reads_.confirmed(x.from, body.round);
}

} // namespace parley::raft
