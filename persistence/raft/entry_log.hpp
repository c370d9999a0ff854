#pragma once

#include "persistence/raft/outlet.hpp"
#include "persistence/raft/rows.hpp"

#include <deque>
#include <map>

namespace parley::raft {

/// The log of a replica, as the disk will hold it when all writes are done. Only its tail is
/// in memory as well, so a long log costs no more memory than a short one.
///
///   first            dispensable        mark               stored           last
///     | for followers     | trailing      |                   | being written |
///                                                  |<---------- tail -------->|
class entry_log {
public:
  entry_log(const group_options& options, const store& disk, group_id id, outlet& out);

  /// Before anything else.
  void load(const persisted& found);

  index_t last() const noexcept {
    return last_;
  }

  /// The last entry that is durable.
  index_t stored() const noexcept {
    return stored_;
  }

  /// Only differences count.
  uint64_t bytes_appended() const noexcept {
    return bytes_appended_;
  }

  const snapshot_mark& mark() const noexcept {
    return mark_;
  }

  bool is_mark_durable() const noexcept {
    return out_.is_durable(mark_write_);
  }

  /// Whether a follower whose log ends at `index` can go on with entries.
  bool continues(index_t index) const noexcept;

  /// An entry of the log. If the disk cannot read it, the replica fails and it is a barrier.
  stored_entry at(index_t index) const;

  /// 0 if it is not known.
  term_t term_at(index_t index) const;

  /// The last configuration up to `index`, and its own index. Not before the mark.
  const std::pair<const index_t, configuration>& configuration_at(index_t index) const;

  /// A configuration holds as soon as it is in the log (thesis 4.1).
  const configuration& servers() const {
    return configurations_.rbegin()->second;
  }

  void append(const log_entry& x);

  /// Drops `from` and what follows.
  void truncate(index_t from);

  /// After outlet::written. True if more is stored now.
  bool advance_stored();

  /// Whether so much lies between the mark and `applied` that another one is due.
  bool is_mark_due(index_t applied) const;

  snapshot_mark mark_at(index_t index) const;

  /// The rows up to `x` are durable. Cuts like `cut`.
  void set_mark(snapshot_mark x, index_t needed);

  /// Drops a part of what is dispensable. Entries from `needed` on stay while the log takes
  /// no more than its share of the disk.
  void cut(index_t needed);

  /// Entries before `index` hold what was erased: none of them stays as a trailing one.
  void purge_before(index_t index);

  /// The rows were replaced by a copy: the log begins anew behind `x`.
  void restart_at(snapshot_mark x);

private:
  struct tail_entry {
    stored_entry entry;
    uint64_t write = 0; ///< That puts it on disk.
  };

  index_t first_in_tail() const noexcept {
    return last_ + 1 - tail_.size();
  }

  void begin_after(snapshot_mark x);
  void push(stored_entry x, uint64_t write);
  void shorten_tail();
  void keep(index_t first, index_t last);
  void find_dispensable();
  index_t last_to_cut(index_t needed) const;
  uint64_t write_mark(index_t cut);
  uint64_t average_bytes() const;

  const group_options& options_;
  const store& disk_;
  group_id id_;
  outlet& out_;

  index_t first_ = 1;
  index_t dispensable_ = 0;
  index_t purged_before_ = 0;
  index_t stored_ = 0;
  index_t last_ = 0;
  term_t term_before_first_ = 0; ///< Known if a mark stood there.
  uint64_t bytes_ = 0;           ///< An estimate: what is dropped counts as average.
  uint64_t bytes_appended_ = 0;
  snapshot_mark mark_;
  uint64_t mark_write_ = 0;
  std::map<index_t, configuration> configurations_{{0, {}}}; ///< The mark's, and later ones.
  std::deque<tail_entry> tail_;
  size_t tail_bytes_ = 0;
};

} // namespace parley::raft
