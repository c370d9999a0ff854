#pragma once

#include "actors/admin/wait_diagnosis.hpp"
#include "actors/admin_endpoint.hpp"
#include "schema/admin.hpp"

#include <chrono>
#include <vector>

namespace parley {

/// An actor, and what it has done between two counts.
struct measured_actor : actor_info {
  double rate = 0;   ///< Messages per second.
  double worked = 0; ///< Microseconds per second.
  double waited = 0; ///< Microseconds, of all samples together.
  uint64_t samples = 0;
  std::optional<wait_cause> stuck{};

  double mean_wait() const noexcept {
    return samples == 0 ? 0 : waited / static_cast<double>(samples);
  }
};

/// All actors of a node, and the parts of the answer to list_workers that are made of them.
class measured_actors {
public:
  measured_actors(std::vector<actor_info> now, const actors_count& before,
                  std::chrono::microseconds interval, const wait_diagnosis& waits);

  /// Returns `kinds`: the number of actors of each kind, by its released name.
  fact counts() const;

  /// Returns `summary`: the load of each kind. It has only numbers that nodes can add up.
  fact summary() const;

  /// Returns `stuck`: the number of stuck actors, by the name of what they wait for.
  fact stuck() const;

  /// Returns `actors`: the rows that are asked for, without their names.
  fact rows(const admin::list_workers& asked, node_id node) const;

private:
  std::vector<measured_actor> all_;
};

} // namespace parley
