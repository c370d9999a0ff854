#pragma once

#include "persistence/raft/outlet.hpp"
#include "persistence/raft/rows.hpp"

#include <memory>

namespace parley::raft {

/// libraft 0.22.1 in our types: each event is one call of its `raft_step`. It decides who leads,
/// which entries a follower takes, and what is committed. Of the log it keeps only the terms.
///
/// Term, vote, messages of elections and a follower's answers go to the outlet. What a leader
/// would send is dropped: that is the job of feed.hpp.
class library {
public:
  enum class catch_up_state : uint8_t { running, done, failed };

  /// What a message asks of the log.
  struct accepted {
    index_t entries_from = 0; ///< Its entries replace the log from here on; 0: none.
    bool snapshot = false;    ///< The rows must be fetched.
  };

  /// `now` is read at each event.
  library(const group_options& options, const moment& now, outlet& out);
  ~library();

  /// Before anything else. All entries count as stored.
  void start(const persisted& found);

  accepted receive(const message& x);
  void tick();

  /// As if the election timeout had passed.
  void time_out();

  /// Takes the election timeout from the options again.
  void renew_timeout();

  /// Only a leader calls these.
  void submit(const log_entry& x);
  void catch_up(node_id x);

  void stored(index_t index);
  void committed(index_t index, const configuration& x);
  void marked(const snapshot_mark& x);
  void installed(const snapshot_mark& x);

  term_t term() const noexcept {
    return state_.current_term;
  }

  bool is_leader() const;
  bool is_candidate() const;
  node_id leader() const;
  index_t commit_index() const;

  /// A new leader may have appended a barrier by itself.
  index_t last_index() const;

  index_t matched(node_id x) const;
  catch_up_state catch_up_of(node_id x) const;

private:
  struct instance;
  struct event;

  accepted step(event& x);

  const group_options& options_;
  const moment& now_;
  outlet& out_;
  hard_state state_;                  ///< As it was last written.
  bool started_with_entries_ = false; ///< A founder does, before the first one is stored.
  std::unique_ptr<instance> raft_;
};

} // namespace parley::raft
