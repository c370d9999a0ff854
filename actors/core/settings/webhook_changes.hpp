#pragma once

#include "schema/cluster_settings.hpp"
#include "schema/command.hpp"

namespace parley::core {

/// Makes the change, whose values have been checked, and says how the webhook is then; a new
/// secret is shown this once. `no_request`: there is no such webhook. `conflict`: another one has
/// this URL or name, or is asked before sends. `too_many`. `forbidden`: not for this kind of
/// webhook.
ec apply(const change_webhook& x, cluster_settings& to, time_us now, facts& shown);

/// For operators: all but its id and its secrets.
facts describe(const webhook& x);

} // namespace parley::core
