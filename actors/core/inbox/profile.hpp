#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/presence.hpp"

namespace parley::core {

/// How the user wants to be shown.
class profile {
public:
  profile(inbox_state& state, inbox_io& io, presence& people);

  void decide(const waiting_request& x, const wire::set_profile& body);

  /// Users whom this one has blocked are told no more than the name.
  void decide(const waiting_request& x, const wire::ask_profile& body);
  void decide(const waiting_request& x, const wire::get_avatar& body);

private:
  wire::profile shown_to(user_id asker) const;

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
};

} // namespace parley::core
