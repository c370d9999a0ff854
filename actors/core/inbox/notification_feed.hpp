#pragma once

#include "actors/core/inbox/inbox_io.hpp"
#include "actors/core/inbox/people/presence.hpp"

#include <functional>

namespace parley::core {

/// What a push service needs: who was away when something was written for them. A room says who was
/// (core/room/members/absentees.hpp); the inbox knows whether the user has come meanwhile or wants
/// to be left alone, and how much is unread. Each shard has a feed, in the order of the messages; a
/// notification stands there until a service confirms it.
class notification_feed {
public:
  notification_feed(inbox_state& state, inbox_io& io, presence& people)
      : state_(state), io_(io), people_(people) {}

  /// Whether the operator wants one.
  void keep(bool yes) noexcept {
    keeps_ = yes;
  }

  void on(const absence_note& x);

  /// Only one without notices comes here. Others go to the keeper of their shard.
  void decide(const waiting_request& x, const wire::confirm_notices& body);

private:
  void write(const absence_note& x, uint32_t mentions, uint64_t gone, std::function<void()> then);
  void tell_webhooks(const record::notification& x);

  inbox_state& state_;
  inbox_io& io_;
  presence& people_;
  bool keeps_ = false;
};

} // namespace parley::core
