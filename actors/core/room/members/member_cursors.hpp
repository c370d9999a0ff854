#pragma once

#include "actors/core/base/cursor_pace.hpp"
#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <set>

namespace parley::core {

/// How far members came, and who is told. Their rows are written now and then, not for each
/// receipt.
///
/// A receipt also says whom its user has blocked, and whether the user is discreet. Cursors move
/// only with receipts, so none moves before the room knows from whom to hide it.
class member_cursors {
public:
  explicit member_cursors(room_state& room) : room_(room) {
    // nop
  }

  /// The member, if others see that something changed.
  const record::member* merge(const receipt& x);

  /// Senders have read what they send, for everybody to see.
  /// If both users of a chat are online, the row is written with the other's receipt.
  void note_sent(user_id user, seq_t seq, const audience& online);

  /// Pushes the cursors of a member to those who may see them.
  void tell(user_id user, const audience& online) const;

  void write(room_log& log);

  /// When to write them next.
  std::chrono::microseconds deadline() const noexcept {
    return pace_.due();
  }

  /// How many are not written.
  size_t size() const noexcept {
    return unwritten_.size();
  }

private:
  bool learn_blocks(record::member& of, const receipt& x) const;
  void write_soon(user_id user);

  room_state& room_;
  std::set<user_id> unwritten_;
  cursor_pace pace_;
};

} // namespace parley::core
