#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/mail/origin.hpp"

// The rules of access_table.hpp that depend on the user's rights or on a field of the request.

namespace parley::core::access {

/// Refuses a user who is confined, or whose profile of rights denies this one. Rooms use it for
/// the two rights that depend on their state: to begin a chat, and to join without an invitation.
complaint check_right(const origin& who, user_right needed);

template <user_right Needed>
complaint has(const origin& who, const wire::client_body&) {
  return check_right(who, Needed);
}

/// A connection that receives pushes cannot change its user.
complaint check_not_online(const origin& who, const wire::client_body& x);

// Rights of users that only some values of a field need.
complaint check_contact(const origin& who, const wire::client_body& x);
complaint check_link(const origin& who, const wire::client_body& x);
complaint check_presence(const origin& who, const wire::client_body& x);

/// A viewer gets only the profiles that belong to a page.
complaint check_people(const origin& who, const wire::client_body& x);
complaint check_privacy(const origin& who, const wire::client_body& x);

// Fields that need a further scope.
complaint check_new_room(const origin& who, const wire::client_body& x);
complaint check_user_fields(const origin& who, const wire::client_body& x);

/// Refuses a service that is bound to a tenant.
complaint check_unbound(const origin& who);

// Fields that reach beyond one tenant.
complaint check_audit_tenant(const origin& who, const wire::client_body& x);
complaint check_import(const origin& who, const wire::client_body& x);
complaint check_resolve(const origin& who, const wire::client_body& x);
complaint check_word_list(const origin& who, const wire::client_body& x);

} // namespace parley::core::access
