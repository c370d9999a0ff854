#pragma once

#include "schema/command.hpp"
#include "schema/wire.hpp"

// Shutting somebody out must always work. So neither overload (session/load_shedding.hpp) nor a
// full disk (jobs/disk_policy.hpp) refuses these requests and commands.

namespace parley::core {

bool ends_access(const wire::client_body& x);
bool ends_access(const command_body& x);

} // namespace parley::core
