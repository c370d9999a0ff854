#include "node/overload_log.hpp"

#include "actors/log.hpp"
#include "schema/limits/overload.hpp"

#include <utility>

namespace parley {

void overload_log::look(uint64_t shed, size_t shards_behind, time now) {
  if (now < next_line_at_)
    return;
  auto refused = shed - std::exchange(logged_, shed);
  auto was_overloaded = std::exchange(is_overloaded_, refused != 0);
  if (is_overloaded_) {
    next_line_at_ = now + limits::overload_logged_every;
    log::warn("event=overloaded refused={} shards={}", refused, shards_behind);
  } else if (was_overloaded) {
    log::info("event=overload-ended");
  }
}

} // namespace parley
