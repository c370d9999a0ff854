#pragma once

#include "schema/ids.hpp"
#include "tools/checker/verdict.hpp"

#include <deque>
#include <vector>

namespace parley::checker {

/// Which places of one conversation count as unread, and whether the node's counts
/// are right. Used by `checker` only.
///
///   messages count; events and changes of messages do not
///   an own message may count or not, because a pushed count may be too large
///   a message may count or not once somebody has asked to recall or hide it, or it may expire
///
/// What is said of a head that the clients have not come to waits until they have; a
/// place that nobody ever saw may count or not. Keeps a record for each place from where
/// somebody still has to read.
class unread {
public:
  unread(conversation_id id, verdict& faults) : id_(id), faults_(faults) {
    // nop
  }

  /// What stands at `seq`, the first time that anybody learns of it.
  void stands(seq_t seq, user_id author, bool counts);

  /// The message at `seq`, or all before it, may no longer count.
  void may_go(seq_t seq);
  void may_go_before(seq_t seq);

  /// The node says that from behind `read` to `head` so many messages are unread.
  void told(device_id to, user_id user, seq_t head, seq_t read, uint64_t count);

  /// Everybody has read up to here, so nobody will be told of it.
  void forget(seq_t read);

  void finish();

private:
  enum class place : uint8_t { unknown, counts, passes, either };

  struct slot {
    place kind = place::unknown;
    user_id author{};
  };

  struct claim {
    device_id to;
    user_id user;
    seq_t head = 0;
    seq_t read = 0;
    uint64_t count = 0;
  };

  /// How many count from behind `read` to `head`, and how many may besides.
  struct sum {
    uint64_t counting = 0;
    uint64_t unknown = 0;
    uint64_t either = 0;
  };

  sum count(const claim& x) const;
  void judge(const claim& x);

  conversation_id id_;
  verdict& faults_;
  std::deque<slot> places_; ///< The first stands at `base_`.
  seq_t base_ = 1;
  seq_t kept_from_ = 0;
  std::vector<claim> waiting_; ///< For places that nobody saw yet.
};

} // namespace parley::checker
