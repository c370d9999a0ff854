#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace parley::core {

/// Reads rows of many conversations with one load. The targets must outlive the read.
class batched_read {
public:
  void add(const query& what, std::vector<row>& target) {
    queries_.push_back(what);
    targets_.push_back(&target);
  }

  bool empty() const noexcept {
    return queries_.empty();
  }

  /// Calls `then` with false if the read has failed, and leaves the targets as they were.
  void run(inbox_io& io, bool from_leaders, std::function<void(bool)> then) {
    if (queries_.empty())
      return then(true);
    auto take = [targets = std::move(targets_), then = std::move(then)](const rows& found) {
      for (size_t i = 0; i < targets.size() && found.code == ec::none; ++i)
        *targets[i] = found.results[i];
      then(found.code == ec::none);
    };
    io.load_elsewhere(std::move(queries_), std::move(take), from_leaders);
  }

private:
  std::vector<query> queries_;
  std::vector<std::vector<row>*> targets_;
};

/// Decodes the result of a query for one row.
template <class Record>
std::optional<Record> only_row(const std::vector<row>& found) {
  return found.empty() ? std::nullopt : record::decode<Record>(found.front().value.bytes());
}

} // namespace parley::core
