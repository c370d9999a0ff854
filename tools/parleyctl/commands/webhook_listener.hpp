#pragma once

#include "tools/parleyctl/options.hpp"

#include <cstdint>

namespace parley::ctl {

/// How a listener answers.
struct listener_manners {
  uint16_t status = 204;
  uint64_t slow = 0; ///< After so many seconds.
};

/// Adds a webhook with the filters of `wish`, fetches its requests through the admin connection,
/// verifies them and prints each event on a line. A signal ends it, and the webhook with it. Throws
/// command_failed.
int run_listener(const options& how, change_webhook wish, const listener_manners& manners);

} // namespace parley::ctl
