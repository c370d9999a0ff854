#pragma once

#include "schema/limits/delivery.hpp"
#include "schema/record.hpp"

#include <optional>
#include <set>
#include <utility>

namespace parley::core {

/// How many conversations are in one user's list. Direct chats, rooms and those that were left
/// are counted apart, each up to limits::conversations_per_user: no room takes the place of a
/// chat, and what is over takes nobody's.
class list_places {
public:
  /// Counts a conversation as it is now; discount it before it changes.
  void count(conversation_id id, const record::mailbox& x);
  void discount(conversation_id id, const record::mailbox& x);

  bool has_place_for_chat() const noexcept {
    return chats_ < limits::conversations_per_user;
  }

  /// Also if the user has to leave another one for it.
  bool has_place_for_room() const noexcept {
    return rooms_ < limits::conversations_per_user || !guest_in_.empty();
  }

  /// The room to leave where there are too many: the one that others put the user into first,
  /// of those in which the user never wrote. Gives each once.
  std::optional<conversation_id> room_to_leave();

  /// What was left first, if there is too much of it and it was left before `time`.
  std::optional<conversation_id> past_to_forget(time_us time) const;

private:
  using by_age = std::set<std::pair<time_us, conversation_id>>;

  size_t chats_ = 0;
  size_t rooms_ = 0; ///< Without those that the user is leaving.
  by_age guest_in_;
  by_age past_;
  std::set<conversation_id> leaving_;
};

} // namespace parley::core
