#pragma once

#include "persistence/objects/object_store.hpp"
#include "tools/parleyctl/console.hpp"

namespace parley::ctl {

/// Returns the retry options for a restore, a verification or a rescue. They print long delays.
inline retry_options retries_with_warnings() {
  return retry_options::for_job([](const std::string& why) { warn(why + "; retrying"); });
}

} // namespace parley::ctl
