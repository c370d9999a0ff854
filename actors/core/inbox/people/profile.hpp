#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/presence.hpp"

namespace parley::core {

/// How the user wants to be shown.
class profile {
public:
  profile(inbox_state& state, inbox_io& io, presence& people);

  void decide(const waiting_request& x, const wire::set_profile& body);

  /// Also to blocked users: any second account of theirs would see it.
  void decide(const waiting_request& x, const wire::ask_profile& body);
  void decide(const waiting_request& x, const wire::get_avatar& body);

private:
  bool is_shown(const waiting_request& x);

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
};

} // namespace parley::core
