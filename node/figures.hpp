#pragma once

#include "actors/directory.hpp"
#include "persistence/store.hpp"
#include "schema/backup.hpp"
#include "schema/fact.hpp"

#include <prometheus/metric_family.h>

#include <string>
#include <vector>

// What a node counts of itself, gathered when somebody asks. Names and units follow
// https://prometheus.io/docs/practices/naming/ and are there to stay: dashboards look for
// them (docs/reference/metrics.md).

namespace parley {

/// What alerts compare with the time; 0: there is none.
struct dates {
  time_us last_backup = 0;
  time_us client_certificate_ends = 0;
  time_us node_certificate_ends = 0;
  time_us operator_certificate_ends = 0;
  time_us last_verified = 0;
  bool verify_failed = false;
  bool backup_failed = false;
  uint64_t backup_every = 0; ///< Seconds.
  bool restore_undecided = false;
  std::optional<shipping_state> shipping{}; ///< Nothing without continuous backup.
  bool restore_unreviewed = false;
  uint32_t compactions = 0;
  uint32_t failed_compactions = 0;
};

/// Everything, as Prometheus wants it. From any thread; takes less than a millisecond.
std::vector<prometheus::MetricFamily> gather_figures(const directory& dir, const store& disk,
                                                     const dates& when, bool ready);

/// The same for parleyctl.
facts as_facts(const std::vector<prometheus::MetricFamily>& all);

/// Why the node should get no clients now, whatever the other nodes do; empty if it may.
std::string why_not_serving(const directory& dir, const store& disk);

/// Why the node must be started again; empty if it need not.
std::string why_not_healthy(const directory& dir, const store& disk);

} // namespace parley
