#pragma once

#include "actors/core/inbox/delivery/receipt_queue.hpp"
#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/presence.hpp"
#include "actors/core/inbox/push/pushes.hpp"

namespace parley::core {

/// The user's settings for who may write, add and mention, and for receipts; and the invitations
/// that come instead of being added.
class privacy {
public:
  privacy(inbox_state& state, inbox_io& io, presence& people, receipt_queue& receipts,
          pushes& push);

  void decide(const waiting_request& x, const wire::set_privacy& body);
  void decide(const waiting_request& x, const wire::ask_privacy& body);
  void decide(const waiting_request& x, const wire::list_invitations& body);

  /// Those of blocked users are dropped. Also takes the notes of rooms that have the name of a
  /// stranger.
  void on(const invitation_news& x);

private:
  complaint list_publicly(bool yes);
  std::vector<record::invitation> standing(const std::vector<row>& found, effect& change) const;

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  receipt_queue& receipts_;
  pushes& pushes_;
};

} // namespace parley::core
