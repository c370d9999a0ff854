#pragma once

#include "actors/directory.hpp"
#include "schema/admin.hpp"

#include <map>
#include <optional>

namespace parley {

/// Does for the erasures of backends what `parleyctl erase` does for an operator: asks until all
/// that was erased is hidden, and every node has purged its disk. All erasures that wait when a
/// round begins share its purge. It keeps nothing on disk, because inboxes ask again.
class erasure_rounds {
public:
  explicit erasure_rounds(purger_actor::pointer self) : self_(self) {}

  void take(directory& dir, erasure_job&& x);

  /// Takes the AdminReply to the last question.
  void take(directory& dir, const frame& reply);

  /// Asks again.
  void ask(directory& dir);

private:
  using jobs = std::map<user_id, erasure_job>;

  void begin(directory& dir);
  void finish(directory& dir);
  void ask_after(std::chrono::milliseconds time);

  purger_actor::pointer self_;
  jobs waiting_;
  jobs current_;
  admin::ask_erasure question_;
};

} // namespace parley
