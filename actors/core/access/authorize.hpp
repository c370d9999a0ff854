#pragma once

#include "actors/core/base/complaint.hpp"
#include "actors/core/mail/origin.hpp"

namespace parley::core {

/// Returns why the caller may not send the request, as far as access_table.hpp decides that without
/// any stored state. A session calls it for each request of its client.
complaint authorize(const origin& who, const wire::client_body& x);

/// The same check in rooms and inboxes, which cannot rely on the session of an older node. It
/// leaves out the scopes, because a session adds requests of its own, such as for the profiles on a
/// page.
complaint authorize_forwarded(const origin& who, const wire::client_body& x);

} // namespace parley::core
