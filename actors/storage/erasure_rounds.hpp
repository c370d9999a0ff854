#pragma once

#include "actors/core/jobs/purge_search.hpp"
#include "actors/directory.hpp"
#include "schema/admin.hpp"

#include <map>

namespace parley {

/// Has every node purge its disk for the erasures of backends. All erasures that wait when a round
/// begins share its purge. It keeps nothing on disk, because their jobs ask again.
///
///   searching --> purging --> finished
///                    +--> stalled, while a node is down
///
/// The search (core/jobs/purge_search.hpp) comes before the purge, so a row that it does not find
/// is purged. An erasure whose own data is not hidden yet drops out, and holds up no other. A
/// stalled round begins again as soon as another erasure waits, so the other nodes purge for that
/// one too.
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

  enum class stage : uint8_t { searching, purging, stalled };

  void begin(directory& dir);
  void ask(directory& dir);
  void search(directory& dir);
  void purge_what_is_hidden(directory& dir);
  void stall(directory& dir, const std::string& why);
  void report(directory& dir, user_id subject, std::string_view step, std::string waits_for) const;
  void finish(directory& dir);
  void pause();

  purger_actor::pointer self_;
  jobs waiting_;
  jobs current_;
  stage stage_ = stage::searching;
  admin::ask_erasure purge_;
  core::purge_search search_;
  std::chrono::microseconds stalled_until_{};
  time_us began_ = 0; ///< The current round.
};

} // namespace parley
