#include "persistence/raft/group.hpp"

#include "persistence/raft/configuration.hpp"
#include "schema/limits/raft.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace parley::raft {

group::group(group_options options, const store& disk, group_id id, persisted found, moment now)
    : options_(std::move(options)), now_(now), log_(options_, disk, id, out_),
      rows_applied_(found.applied), heard_leader_at_(now) {
  log_.load(found);
  if (found.state.current_term == 0 && !options_.founders.empty())
    found_group(found);
  if (options_.guards.new_term_for_sole_voter && votes() && count_voters(servers()) == 1) { // G14
    found.state = {found.state.current_term + 1, options_.self};
    out_.write(save_state{found.state});
  }
  out_.hold_letters();
  applied_ = log_.mark().last_index;
  library_.start(found);
  settle();
}

/// The first entry names the founders and is the same on all of them, so it
/// needs no agreement.
void group::found_group(persisted& found) {
  found.state = {1, {}};
  out_.write(save_state{found.state});
  log_.append({1, entry_kind::configuration, encode_configuration(options_.founders)});
  found.entries = {log_.at(1)};
}

// -- events -------------------------------------------------------------------------------

void group::tick(moment now) {
  now_ = now;
  if (!out_.is_open() || installing_)
    return;
  // With a slow disk, terms would only race.
  if (leading_ || (votes() && !out_.holds_letters() && options_.may_campaign())) {
    if (elect_at_ && now >= *elect_at_) {
      library_.time_out();
      if (library_.is_candidate()) // Not while entries are being written.
        elect_at_.reset();
    } else {
      library_.tick();
    }
  }
  settle();
  reads_.ask();
  log_.cut(needed_by_followers());
}

void group::set_election_timeout(moment x) {
  if (std::exchange(options_.election, x) != x) // libraft draws its random part anew each time.
    library_.renew_timeout();
}

/// The connection to the leader breaks at once when its process ends: its silence need not be
/// waited for. Replicas that still hear the leader refuse the pre-vote (thesis 9.6).
void group::connected(node_id node, bool yes) {
  out_.connected(node, yes);
  if (!yes && !leading_ && node == library_.leader())
    elect_at_ = now_ + moment{random_() % moment{limits::raft_hasty_election}.count()};
}

void group::written(uint64_t number, moment now) {
  now_ = now;
  out_.written(number);
  if (!out_.is_open() || installing_ || !log_.advance_stored())
    return;
  library_.stored(log_.stored());
  settle();
}

void group::write_failed() {
  out_.fail("a write of the log failed");
}

void group::flushed(index_t applied, moment now) {
  now_ = now;
  if (!out_.is_open() || !marking_ || marking_->rows > applied)
    return;
  auto index = std::clamp(applied, std::exchange(marking_, {})->index, applied_);
  log_.set_mark(log_.mark_at(index), needed_by_followers());
  library_.marked(log_.mark());
}

void group::installed(bool done, index_t applied, moment now) {
  now_ = now;
  if (!out_.is_open() || !installing_)
    return;
  if (!done) {
    out_.close(); // libraft has forgotten its log and cannot go back.
    return tell_role();
  }
  log_.restart_at(*std::exchange(installing_, {}));
  out_.hold_letters();
  applied_ = log_.mark().last_index;
  rows_applied_ = applied;
  library_.installed(log_.mark());
}

output group::take() {
  if (out_.is_open() && leading_)
    for (auto& [id, follower] : leading_->feeds)
      follower.send(commit_index(), now_);
  return out_.take();
}

// -- after every event --------------------------------------------------------------------

void group::settle() {
  if (!out_.is_open())
    return;
  if (leading_ && !library_.is_leader())
    end_term(); // First: what is applied next may have replaced its proposals.
  if (!leading_ && library_.is_leader())
    begin_term();
  if (!installing_) {
    apply();
    note_if_caught_up();
    mark_if_due();
  }
  if (leading_)
    end_what_is_applied();
  tell_role();
}

/// What a majority has, and the own disk too.
void group::apply() {
  for (auto last = std::min(commit_index(), log_.stored()); applied_ < last && out_.is_open();) {
    if (++applied_ <= rows_applied_)
      continue;
    if (auto x = log_.at(applied_); x.kind == entry_kind::command) {
      rows_applied_ = applied_;
      out_.pending().committed.push_back({applied_, x.term, x.command()});
    }
  }
}

/// A new leader knows what earlier ones committed only when an entry of its own term is.
void group::note_if_caught_up() {
  if (!caught_up_)
    caught_up_ = serves()
                 || (first_commit_heard_ && applied_ >= *first_commit_heard_
                     && log_.term_at(applied_) == term());
}

void group::mark_if_due() {
  if (marking_ || !log_.is_mark_due(applied_))
    return;
  marking_ = {applied_, rows_applied_};
  if (rows_applied_ == 0 || !options_.guards.mark_what_is_flushed)
    flushed(rows_applied_, now_);
}

index_t group::needed_by_followers() const {
  auto result = std::numeric_limits<index_t>::max();
  if (leading_)
    for (auto& [id, follower] : leading_->feeds)
      result = std::min(result, follower.needs(now_).value_or(result));
  return result;
}

void group::tell_role() {
  if (auto now = role(); now != told_)
    out_.pending().role = told_ = now;
}

raft::role group::role() const {
  if (serves())
    return {role_kind::leader, options_.self, term()};
  if (auto leader = library_.leader(); leader && !leading_ && out_.is_open())
    return {role_kind::follower, leader, term()};
  return {role_kind::unknown, {}, term()};
}

bool group::votes() const {
  return out_.is_open() && is_voter(servers(), options_.self);
}

} // namespace parley::raft
