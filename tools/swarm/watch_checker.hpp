#pragma once

#include "schema/wire.hpp"
#include "tools/checker/verdict.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace parley::swarm {

/// Judges what the watchers of one room get. After its first watch began, a watcher gets each
/// acknowledged message once and in order, unless the message lies in a marked gap.
///
/// The members say what the room holds; checker::checker judges them. Keeps a few bytes for each
/// message, and for each watcher only what it has not got.
class watch_checker {
public:
  struct result {
    checker::verdict faults;
    uint64_t delivered = 0;
    uint64_t gaps = 0;    ///< Marked by `watch_gap`, or by the head of a later watch.
    uint64_t in_gaps = 0; ///< Deliveries of acknowledged messages that these gaps replace.
  };

  explicit watch_checker(size_t watchers) : watchers_(watchers) {
    // nop
  }

  // -- what members see

  void acknowledged(seq_t seq);
  void member_got(seq_t seq, uint64_t digest);

  // -- what watchers see

  /// The answer to a `watch`, the first one or one after a reconnect.
  void began(size_t watcher, seq_t head);

  void got(size_t watcher, seq_t seq, uint64_t digest);
  void gap(size_t watcher, seq_t from, seq_t to);

  // -- the end

  /// Whether the stream of each watcher has passed the last acknowledged message.
  bool drained() const;

  /// Call it once.
  result finish();

private:
  struct place {
    std::optional<uint64_t> digest; ///< As the first client saw it.
    bool acknowledged = false;
    bool member_got = false;
  };

  /// Seqs that a stream has passed without a record.
  struct hole {
    seq_t from = 0;
    seq_t to = 0;
    bool marked = false;
  };

  struct stream {
    std::optional<seq_t> head; ///< Of the first watch.
    seq_t last = 0;
    std::vector<hole> holes;
  };

  place& place_at(seq_t seq);
  void compare(seq_t seq, uint64_t digest);
  static void pass(stream& x, seq_t to, bool marked);
  static bool fill(stream& x, seq_t seq);
  void count(size_t watcher, const hole& x);

  std::vector<stream> watchers_;
  std::vector<place> places_; ///< By seq.
  seq_t last_acknowledged_ = 0;
  result found_;
};

} // namespace parley::swarm
