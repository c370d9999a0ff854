#pragma once

#include "actors/core/mail/mail.hpp"

// The policy for a full disk: work that leads to free space or ends access may write into
// --disk-reserve, and so may all that it causes in other rooms and inboxes. Jobs say so with
// job::uses_reserve. This file decides it for requests, commands and events.

namespace parley::core {

/// `keep` is the retention of the conversation that gets the request, if one does.
bool may_use_reserve(const waiting_request& x, const wire::retention& keep = {});

bool may_use_reserve(const command& x);
bool may_use_reserve(const job_news& x);
bool may_use_reserve(const membership_change& x);
bool may_use_reserve(const contact_news& x);
bool may_use_reserve(const invitation_news& x);
bool may_use_reserve(const token_news& x);
bool may_use_reserve(const naming_change& x);

constexpr bool may_use_reserve(const wipe_order&) noexcept {
  return true;
}

constexpr bool may_use_reserve(const closing_due&) noexcept {
  return true;
}

constexpr bool may_use_reserve(const unneeded_file&) noexcept {
  return true;
}

/// No other event does.
template <class Event>
constexpr bool may_use_reserve(const Event&) noexcept {
  return false;
}

} // namespace parley::core
