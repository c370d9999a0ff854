#pragma once

#include "schema/fact.hpp"
#include "tools/parleyctl/options.hpp"

#include <nlohmann/json.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace parley::ctl {

/// What `parleyctl top` shows: rates and latencies since the answer before, and who is at
/// work. Knows nothing of the terminal.
class top_view {
public:
  /// Both as the node gives them, so many seconds after the last.
  void add(facts figures, facts workers, double seconds);

  /// Whether nothing was added yet.
  bool empty() const noexcept {
    return workers_.empty();
  }

  /// The summary by kind with at most so many rows, the node's rates, and how long messages take
  /// at each stage.
  std::vector<std::string> head(const admin::list_workers& asked, size_t width,
                                size_t most_kinds = SIZE_MAX) const;

  /// The actors that are shown if only so many fit.
  facts actors(admin::list_workers asked, size_t most = SIZE_MAX) const;

  /// For scripts: rates and percentiles by name, and the actors.
  nlohmann::json json() const;

  /// Whether the node has actors of that kind.
  bool has_kind(std::string_view name) const;

private:
  struct stage_times {
    std::string_view name;
    double per_second = 0;
    uint64_t p50_us = 0;
    uint64_t p99_us = 0;
    uint64_t unfinished_us = 0; ///< The age of the oldest work that is still in the stage.
  };

  double rate(std::string_view counter) const;
  double refused() const;
  uint64_t unfinished_us(std::string_view stage) const;
  std::vector<stage_times> stages() const;
  std::vector<std::string> stage_table() const;

  facts now_;
  facts before_;
  facts workers_;
  double seconds_ = 0;
};

std::vector<std::string> lines_of(const std::string& text);

/// Shows it until somebody presses q, or prints it where there is no terminal.
int run_top(const options& how);

} // namespace parley::ctl
