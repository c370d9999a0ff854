#pragma once

#include "persistence/raft/feed.hpp"
#include "persistence/raft/library.hpp"
#include "persistence/raft/read_rounds.hpp"

#include <random>

namespace parley::raft {

enum class verdict : uint8_t { accepted, not_leader, busy, too_large };

enum class change_kind : uint8_t { add_spare, make_standby, make_voter, make_spare, remove };

/// One replica of one Raft group (Ongaro and Ousterhout 2014), without clock or network, and
/// with a disk only to read: events go in, take() says what follows from them. The host keeps
/// the order of `writes`, and reports with written() what the disk has.
///
///   tick, receive, propose, change, confirm_leadership --> group --take()--> host
///                                          ^                                  |
///                                          +-- written <-- journal <----------+
///
/// A snapshot is a mark, for the rows themselves are the state machine: on disk
/// they may be newer than the mark, never older. So the log holds whatever rows
/// a crash may lose, and is cut as far as they are flushed. One owner; not safe to
/// share.
class group {
public:
  /// `found` is what `disk` has of the group; empty for one that is founded or joined.
  /// `disk` must outlive it.
  group(group_options options, const store& disk, group_id id, persisted found, moment now);

  group(const group&) = delete;
  group& operator=(const group&) = delete;

  /// Every limits::raft_tick: elections and heartbeats are as late as that.
  void tick(moment now);

  /// Replaces that of the options.
  void set_election_timeout(moment x);

  /// A letter of another replica; what does not decode, or is not for this
  /// one, is ignored.
  void receive(const frame& bytes, moment now);

  /// Every write up to `number` is durable.
  void written(uint64_t number, moment now);

  /// The rows of every entry up to `applied` are durable.
  void flushed(index_t applied, moment now);

  /// What flushed() must say before the log can be cut; 0: nothing waits for it.
  index_t waits_for_flush() const {
    return marking_ ? marking_->rows : 0;
  }

  /// Entries before `index` leave the log as soon as they can: when they are applied and
  /// flushed, and no follower needs them.
  void purge_before(index_t index) {
    log_.purge_before(index);
  }

  /// A write failed; what is on disk is unknown. Ends the group.
  void write_failed();

  /// The rows for the `install` are durable and contain all up to `applied`; or
  /// they could not be fetched: that ends with `reload`. In between the replica
  /// neither votes nor appends, so give up soon when nobody answers. A node
  /// whose rows are replaced only in part must not start a group with them.
  void installed(bool done, index_t applied, moment now);

  /// Letters to `node` can be sent, or would only pile up.
  void connected(node_id node, bool yes);

  /// Calls an election at the next tick, unless a leader is heard before.
  void campaign() noexcept {
    elect_at_ = now_;
  }

  /// Appends `data`, an encoded effect of whole words; ends with `token` among
  /// the proposals if it was accepted. `busy`: too many are on their way.
  verdict propose(const frame& data, uint64_t token, moment now);

  /// Asks a majority whether this is still the leader, by a round of messages
  /// and not by an entry (thesis 6.4); ends with `token` among the reads.
  void confirm_leadership(uint64_t token, moment now);

  /// One step, one at a time (thesis 4.1); ends among the changes if accepted.
  /// A leader keeps its own vote: it hands over first.
  verdict change(change_kind what, node_id who, uint64_t token, moment now);

  /// What followed from the events since the last call.
  output take();

  /// Asks `to`, a voter, to call an election at once, and wins it if `to` has
  /// all of the log and nothing is proposed meanwhile (thesis 3.10). Not by way
  /// of libraft's own transfer. `busy`: proposals or a change are on their way.
  verdict transfer(node_id to, moment now);

  /// Like transfer(), but does not wait for the own disk. What is proposed then ends with an
  /// unknown result.
  void resign(node_id to);

  /// Returns true from the election on. role() is leader only once the own disk has the barrier.
  bool is_elected() const noexcept {
    return out_.is_open() && leading_;
  }

  /// Returns true once this replica has applied all that was committed before it started. A
  /// follower knows its leader earlier than that.
  bool has_caught_up() const noexcept {
    return caught_up_;
  }

  // For metrics, placement and tests.
  raft::role role() const;
  bool votes() const;

  /// With a change that is not committed yet.
  const configuration& servers() const {
    return log_.servers();
  }

  term_t term() const {
    return library_.term();
  }

  index_t commit_index() const {
    return library_.commit_index();
  }

  index_t last_index() const {
    return log_.last();
  }

  /// Of the last entry, or of the mark whose rows are being fetched.
  term_t last_term() const {
    return installing_ ? installing_->last_term : log_.term_at(log_.last());
  }

  /// What `x` has acknowledged to this leader; 0 on other replicas.
  index_t matched(node_id x) const {
    return library_.matched(x);
  }

  /// Returns true if this leader feeds `x`, and `x` has not been silent for long.
  bool keeps_log_for(node_id x) const {
    return leading_ && leading_->feeds.contains(x) && leading_->feeds.at(x).needs(now_);
  }

  size_t proposals_in_flight() const {
    return leading_ ? leading_->proposals.size() : 0;
  }

private:
  struct change_in_progress {
    uint64_t token;
    node_id who;
    configuration servers;
    index_t index; ///< 0: `who` catches up first.
  };

  /// What ends with a leader's term.
  struct leadership {
    explicit leadership(index_t barrier) : barrier(barrier) {
      // nop
    }

    index_t barrier;
    std::map<node_id, feed> feeds;
    std::deque<proposal_end> proposals;
    std::optional<change_in_progress> change;
  };

  struct mark_in_progress {
    index_t index; ///< Or later, if more is flushed by then.
    index_t rows;  ///< It waits until the rows of this entry are flushed.
  };

  // group.cpp
  void found_group(persisted& found);
  void settle();
  void apply();
  void note_if_caught_up();
  void mark_if_due();
  index_t needed_by_followers() const;
  void tell_role();

  // group_leading.cpp
  void begin_term();
  void end_term();
  bool serves() const;
  index_t submit(entry_kind kind, std::string_view data);
  void end_what_is_applied();
  bool may_change_to(const configuration& x) const;
  void submit_change();
  void advance_change();
  void end_change(bool done);
  void feed_members();

  // group_letters.cpp; `body` is that of `x`.
  void hear(const message& x, request_vote& body);
  void hear(const message& x, const request_vote_result& body);
  void hear(const message& x, const timeout_now& body);
  void hear(const message& x, const install_snapshot& body);
  void hear(const message& x, append_entries& body);
  void hear(const message& x, const append_entries_result& body);
  void hear(const message& x, const confirm& body);
  void hear(const message& x, const confirm_result& body);
  bool outranks(node_id rival, const request_vote& x) const;
  bool follow(const message& x);
  void skip_committed(append_entries& x) const;
  std::optional<append_entries> split_before_configuration(append_entries& x) const;
  void append(const message& x, const append_entries& body);
  void commit_configuration_at(index_t index);

  group_options options_;
  moment now_;
  std::minstd_rand random_{static_cast<uint32_t>(options_.seed)};
  outlet out_{options_};
  entry_log log_;
  library library_{options_, now_, out_};
  read_rounds reads_{options_.self, log_, out_};

  index_t applied_ = 0;
  index_t rows_applied_; ///< The last command in the rows; ahead after a start or a copy.
  std::optional<index_t> first_commit_heard_; ///< From a leader, since the start.
  bool caught_up_ = false;
  std::optional<leadership> leading_;
  std::optional<mark_in_progress> marking_;
  std::optional<snapshot_mark> installing_;
  moment heard_leader_at_;
  std::optional<moment> elect_at_; ///< Sooner than libraft would.
  raft::role told_;
};

} // namespace parley::raft
