#pragma once

#include "actors/core/room/members/audience.hpp"
#include "actors/core/room/timeline/room_log.hpp"

#include <map>
#include <string>
#include <vector>

namespace parley::core {

/// Members who are away when something is written, for push services. Each is noted once in a
/// while until they come, and more often for messages that mention them. Their inbox says whether
/// it is worth a notification (core/inbox/notification_feed.hpp).
class absentees {
public:
  absentees(room_state& room, room_log& log, const audience& online);

  /// The last message of the conversation, as a new life of the room finds it.
  void load(const wire::message& last);

  /// The next message of `from` says this.
  void note(const origin& from, const wire::content& what);

  /// A member has gone who was thought to be online, and may have missed the last message.
  void note_gone(user_id user);

  /// A member has come.
  void forget(user_id user);

private:
  struct message {
    seq_t seq = 0;
    ordinal_t ordinal = 0;
    time_us time = 0;
    user_id by;
    std::string name;
  };

  /// When a member was noted last, and when for a mention.
  struct noted {
    std::chrono::microseconds at{};
    std::chrono::microseconds mentioned_at = std::chrono::microseconds::min();
  };

  bool is_wanted() const noexcept;
  void put(std::vector<record::absence::user> users);

  room_state& room_;
  room_log& log_;
  const audience& online_;
  std::map<user_id, noted> noted_;
  message last_;
};

} // namespace parley::core
