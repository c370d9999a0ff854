#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/room/timeline/subjects.hpp"

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace parley::core {

/// A reply is a message like any other, and a thread is only an index of them:
///
///   P (root, seq)    a row for each reply
///   e (root)         their number and the last one
///   N (user, root)   whether the user follows the thread, and has read it how far
///   N (nobody, root) the first limits::notified_followers followers
///
/// A reply writes N rows only for those whom it makes followers, however many follow already.
class threads {
public:
  threads(room_state& room, room_log& log, lookups& reads, subjects& known);

  /// Returns true if all is known that a message with this content needs, and reads it if not.
  bool know(const origin& from, const wire::content& x) {
    return x.thread() == 0 || know(x.thread(), concerned_by(from, x));
  }

  /// The same for a root and the parts of these users in its thread.
  bool know(seq_t root, std::set<user_id> users);

  /// Returns why a known message is no root for this user.
  complaint check_root(const origin& from, seq_t root);

  /// The same for a reply, which also needs a place.
  complaint check_reply(const origin& from, seq_t root);

  /// The next message of `from` is a reply that check_reply() has passed.
  void add_reply(const origin& from, const wire::content& x);

  /// Only lists the next message in the thread of a known root.
  void index_reply(seq_t root);

  /// The user's part must be known.
  record::follower follower(seq_t root, user_id user) const;
  void put_follower(seq_t root, user_id user, const record::follower& x);

  /// The thread must be known.
  const std::vector<user_id>& followers(seq_t root) const {
    return followers_.at({root, {}}).all;
  }

  /// Only between requests.
  void forget_some();

private:
  using follower_key = std::pair<seq_t, user_id>;

  std::set<user_id> concerned_by(const origin& from, const wire::content& x) const;

  void list_follower(seq_t root, user_id user, bool following);

  room_state& room_;
  room_log& log_;
  lookups& reads_;
  subjects& subjects_;
  std::map<follower_key, cached<record::follower>> followers_;
};

/// Returns the seqs of the replies that these rows list.
std::vector<seq_t> seqs_of(const std::vector<row>& replies);

/// Reads the rows of the replies behind `after`, for a reader who may not see all of them.
query replies_in_view(const room_state& room, const history_view& view, seq_t root, seq_t after);

/// Sets the number of replies, and the last one, to those of the rows that lie in the view.
void count_replies(const history_view& view, const std::vector<row>& replies, record::revised& out);

} // namespace parley::core
