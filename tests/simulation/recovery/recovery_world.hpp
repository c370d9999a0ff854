#pragma once

#include "persistence/backup/cluster/restore_job.hpp"
#include "tests/simulation/recovery/deployment.hpp"

#include <deque>
#include <set>

namespace parley::simulation {

/// One target, and a random chain of losses, takeovers, rescues, undos, copies and key rotations.
/// It checks what operators are promised:
///
/// - All that was reported as shipped, and is within retention, can be restored.
/// - A restore without a time follows the live deployment, and a takeover keeps all that this
/// ships.
/// - Of the deployments that reach the target, at most one writes after their next fence checks.
/// - Only a majority of loaded founders fences, and all founders get the same data.
/// - An unreachable target stops no message, and holds up a takeover only for a limited time.
class recovery_world {
public:
  struct verdict {
    std::string violation; ///< The first one.
    std::string words;

    bool clean() const noexcept {
      return violation.empty();
    }
  };

  explicit recovery_world(uint64_t seed);

  verdict live();

  // -- for deployments ----------------------------------------------------------------------

  fibers::duration up_to(fibers::duration most);
  void expect(bool holds, const std::string& otherwise);

  uint64_t next_message() noexcept {
    return ++messages_;
  }

  void check_wait_of(const deployment& x);
  void note_fenced(deployment& x);
  void note_unfenced(deployment& x, time_us check_began);
  void note_shipped(deployment& x, time_us moment);

  /// The manifest is about to be written.
  void note_backup(const deployment& x, const backup_manifest& manifest);

  std::mt19937_64 dice;
  fibers time;
  simulated_bucket bucket{time, dice};
  const uint32_t keep;

private:
  /// What the world knows of a deployment.
  struct observed {
    std::unique_ptr<deployment> is;
    time_us unfenced_since = 0; ///< The end of its first good check since its start.
    time_us last_check = 0;     ///< The beginning of its last good check.
    const deployment* caught_up_with = nullptr; ///< It must have all that this one ships.
  };

  struct shipped_point {
    const deployment* by = nullptr;
    time_us moment = 0;
    size_t messages = 0;
    time_us backup = 0; ///< The time of the oldest backup that it may need.
  };

  struct made_manifest {
    const deployment* by = nullptr;
    time_us time = 0;
    bool is_extra = false;
  };

  /// The founders of one takeover.
  struct takeover_attempt;

  /// A deployment that may be the live one, and the messages that a restore owes it.
  using candidates = std::vector<std::pair<const deployment*, size_t>>;

  // What happens (recovery_world.cpp).
  void step();
  void take_over(bool has_all_keys, bool is_reliable);
  void found(takeover_attempt& attempt, size_t number, const process_ptr& founder);
  void load_partly(backup_target& from, const restore_wish& wish, store& rows,
                   const process_ptr& founder);
  void rescue();
  void undo();
  void rotate_key();
  void recover_for_good();
  deployment& add(const standing& restored, std::unique_ptr<memory_store> rows,
                  const shared_keys& keys);
  deployment* any_running();
  bool one_in(uint64_t count);
  void trace(const std::string& what) const;

  // What must hold (recovery_checks.cpp).
  observed& of(const deployment& x);
  candidates may_be_live() const;
  void expect_live_state(const message_list& found, const candidates& among, const std::string& of);
  status restore_copy(const restore_wish& wish, const key_list& keys, message_list& out);
  void check_default_restore();
  void check_shipped_point();
  bool is_restorable() const;
  bool is_retained(const shipped_point& x) const;

  key_list keys_; ///< All that there ever were, newest first.
  std::deque<observed> deployments_;
  const deployment* live_ = nullptr; ///< The last one that has made its timeline the newest.
  std::vector<shipped_point> points_;
  std::vector<made_manifest> manifests_;
  std::vector<process_ptr> operators_; ///< The founders and rescues that still load.
  uint64_t messages_ = 0;
  std::map<std::string, size_t> counts_;
  std::string violation_;
};

} // namespace parley::simulation
