#pragma once

#include "schema/wire.hpp"

#include <optional>
#include <string>
#include <vector>

namespace parley::chat {

/// The requests against many accounts that came into a room at once, in their order: `closing`,
/// pages of `listing`, then each `next_ban`. Admins and the owner are spared.
class wave {
public:
  /// Of those who came in the `seconds` before `now`.
  wave(conversation_id room, uint32_t seconds, time_us now);

  wire::change_room closing() const;
  wire::list_members listing() const;

  /// Notes who is to go, and sets `next`. False if no later page has any.
  bool take(const wire::members_page& page, wire::list_members& next);

  /// For as many as a request may name; nothing after the last. Views point into this object.
  std::optional<wire::expel> next_ban(time_us now);

  /// "closed the entrance; banned 200, and recalled what they wrote"
  std::string outcome() const;

private:
  conversation_id room_;
  time_us began_;
  std::vector<std::string> names_;
  size_t banned_ = 0;
};

} // namespace parley::chat
