#pragma once

#include "actors/directory.hpp"
#include "persistence/store.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <memory>
#include <unordered_map>
#include <unordered_set>

namespace parley {

/// Writes everything, together and in order. One batch is on its way to disk
/// while the next comes together in the mailbox: that is the group commit
/// (leveldb's DBImpl::Write, with a mailbox for its queue).
///
///   append, append, append -> batch -> one write, one sync -> committed
///
/// What is written behind needs no sync: readers get it before the sync of its
/// batch. Lazy appends wait for the next batch that somebody awaits, for up to a second.
///
/// Lifecycle: detached, one per node, dies last. When a write fails with
/// `storage_failed` the store is poisoned and every later append is refused;
/// the node reads, and serves errors to who wants to write, until it is
/// restarted, for an fsync is never retried. `storage_full` refuses the batch's
/// writers and recovers by itself: while writes fail, each look of journal_watch tries one of
/// nothing. Cursors are not worth a refusal: they are dropped. Effects that free space take the
/// reserve.
struct journal_state {
  static constexpr const char* name = "journal";

  explicit journal_state(journal_actor::pointer self) : self(self) {
    // nop
  }

  void add(append& x);
  void refuse_from_now_on(writer_id writer);
  void on_flush_request();
  facts describe() const;

  journal_actor::pointer self;
  directory_ptr dir;
  std::shared_ptr<store> disk;
  uint64_t epoch = 0;
  store::space space = store::space::free;

private:
  struct writer_progress {
    writer_actor who;
    uint64_t upto = 0;
    bool droppable = true;   ///< It is not refused if the batch is.
    bool needs_room = false; ///< An append of it is neither droppable nor frees space.
  };

  void flush_soon(std::chrono::microseconds sent_at);
  void flush_late();
  void flush();
  status write_behind() const;
  status write(std::span<const effect> batch, store::space from) const;
  void write_what_frees();
  void note(const status& done);
  void answer(ec code);
  bool idle() const noexcept;
  void refuse(writer_id writer);
  bool is_refused(writer_id writer) const;

  std::vector<effect> batch_;
  std::vector<effect> behind_;
  std::vector<std::pair<writer_id, size_t>> freeing_; ///< The effects of `batch_` that free space.
  size_t batch_bytes_ = 0;
  bool flush_is_queued_ = false;           ///< The mailbox has the journal's message to itself.
  bool expires_rows_ = false;              ///< The batch lets compactions drop rows.
  bool awaited_ = false;                   ///< The batch has an append that is not lazy.
  std::chrono::microseconds oldest_{};     ///< When that was sent, if somebody measures.
  std::chrono::microseconds flushes_at_{}; ///< When the timer for lazy appends rings.
  std::unordered_map<writer_id, writer_progress> writers_;
  std::unordered_set<writer_id> refused_;
  std::unordered_set<writer_id> refused_before_; ///< In the period before this one.
  std::chrono::microseconds period_ends_at_{};
};

/// Finds out whether the journal hangs, by what it takes up and not by a clock: the whole
/// process may have been stopped for a while.
class journal_watch {
public:
  /// Once a second. For how many seconds the journal has taken up nothing.
  unsigned look(const journal_actor& x);

private:
  uint64_t handled_ = 0;
  unsigned still_ = 0;
};

/// Spawned detached by the composition root. Appends of an epoch other than
/// this are refused. In a cluster the journal may take the reserve of the disk,
/// for a replica cannot take back what it has promised.
journal_actor::behavior_type journal(self_of<journal_actor, journal_state> self, directory_ptr dir,
                                     std::shared_ptr<store> disk, uint64_t epoch,
                                     store::space space);

} // namespace parley
