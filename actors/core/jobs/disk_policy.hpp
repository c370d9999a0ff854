#pragma once

#include "actors/core/mail/mail.hpp"

// The policy for a full disk: work that leads to free space may write into --disk-reserve, and so
// may all that it causes in other rooms and inboxes. Jobs say so with job::uses_reserve. This file
// decides it for the requests and events that begin a job, or that are a part of one.

namespace parley::core {

/// `keep` is the retention of the conversation that gets the request, if one does.
bool frees_space(const waiting_request& x, const wire::retention& keep = {});

bool frees_space(const command& x);
bool frees_space(const job_news& x);
bool frees_space(const membership_change& x);
bool frees_space(const contact_news& x);
bool frees_space(const invitation_news& x);
bool frees_space(const token_news& x);
bool frees_space(const naming_change& x);

constexpr bool frees_space(const wipe_order&) noexcept {
  return true;
}

constexpr bool frees_space(const closing_due&) noexcept {
  return true;
}

constexpr bool frees_space(const unneeded_file&) noexcept {
  return true;
}

/// No other event does.
template <class Event>
constexpr bool frees_space(const Event&) noexcept {
  return false;
}

} // namespace parley::core
