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

  /// How the node is, and how long messages take at each stage.
  std::vector<std::string> head() const;

  /// The title of the table, and a line for each actor; as facts_table.
  std::vector<std::string> table(size_t width, std::string_view sorted_by) const;

  /// For scripts: rates and percentiles by name, and the actors.
  nlohmann::json json() const;

  /// The actor of that line of the table, from 1; null if there is none.
  const fact* actor(size_t line) const;

  /// Whether the node has actors of that kind.
  bool has_kind(std::string_view name) const;

private:
  struct stage_times {
    std::string_view name;
    double per_second = 0;
    uint64_t p50_us = 0;
    uint64_t p99_us = 0;
  };

  double rate(std::string_view counter) const;
  double refused() const;
  std::vector<stage_times> stages() const;

  facts now_;
  facts before_;
  facts workers_;
  double seconds_ = 0;
};

/// The column by which they are sorted.
std::string_view sorted_by(const admin::list_workers& x);

/// Shows it until somebody presses q, or prints it where there is no terminal.
int run_top(const options& how);

} // namespace parley::ctl
