#pragma once

#include "actors/core/inbox/erasing/retained_data.hpp"
#include "actors/directory.hpp"
#include "schema/admin.hpp"

#include <map>

namespace parley {

/// Does for the erasures of backends what `parleyctl erase` does for an operator: asks until all
/// that was erased is hidden, and every node has purged its disk. All erasures that wait when a
/// round begins share its purge. It keeps nothing on disk, because inboxes ask again.
///
///   hiding --> searching for retained data --> purging --> finished
///                                                 +--> stalled, while a node is down
///
/// The search comes before the purge, so that a row that it does not find is purged. A stalled
/// round begins again as soon as another erasure waits, so the other nodes purge for that one too.
class erasure_rounds {
public:
  /// The token of its loads.
  static constexpr uint64_t load_token = 1;

  explicit erasure_rounds(purger_actor::pointer self) : self_(self) {}

  void take(directory& dir, erasure_job&& x);

  /// Takes the AdminReply to the last question.
  void take(directory& dir, const frame& reply);

  void take(directory& dir, const rows& found);

  /// Continues after a pause.
  void go_on(directory& dir);

private:
  using jobs = std::map<user_id, erasure_job>;

  enum class stage : uint8_t { hiding, searching, purging, stalled };

  void begin(directory& dir);
  void ask(directory& dir, const admin::ask_erasure& question);
  void search(directory& dir);
  void stall();
  void finish(directory& dir);
  void pause();

  purger_actor::pointer self_;
  jobs waiting_;
  jobs current_;
  stage stage_ = stage::hiding;
  admin::ask_erasure purge_;
  core::retained_data retained_;
  std::chrono::microseconds stalled_until_{};
};

} // namespace parley
