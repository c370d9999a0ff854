#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace parley::core {

/// Reads rows of many conversations with one load. The targets must outlive the read. Those of
/// absent shards stay as they were.
class batched_read {
public:
  explicit batched_read(const absent_shards& absent) : absent_(absent.all()) {
    // nop
  }

  void add(const query& what, std::vector<row>& target) {
    auto shard = mask_of({keys::group_of(what.range.from).value});
    if ((absent_ & shard) != 0)
      return;
    queries_.push_back(what);
    targets_.emplace_back(shard, &target);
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
        if (auto [shard, target] = targets[i]; (found.absent & shard) == 0)
          *target = found.results[i];
      then(found.code == ec::none);
    };
    io.load_partial(std::move(queries_), from_leaders, std::move(take));
  }

private:
  shard_mask absent_;
  std::vector<query> queries_;
  std::vector<std::pair<shard_mask, std::vector<row>*>> targets_;
};

/// Decodes the result of a query for one row.
template <class Record>
std::optional<Record> only_row(const std::vector<row>& found) {
  return found.empty() ? std::nullopt : record::decode<Record>(found.front().value.bytes());
}

} // namespace parley::core
