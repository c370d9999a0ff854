#pragma once

#include "schema/scopes.hpp"
#include "tools/parleyctl/transfer/session_pool.hpp"

namespace parley::ctl::transfer {

/// Logs in, and throws command_failed with the scopes among `needed` that the API key lacks. It
/// knows all scopes but `webhooks`, and changes nothing on the node.
void require_scopes(session_pool& pool, scopes needed);

} // namespace parley::ctl::transfer
