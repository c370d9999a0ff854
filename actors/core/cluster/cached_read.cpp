#include "actors/core/cluster/cached_read.hpp"

#include "persistence/query.hpp"
#include "schema/limits/cluster.hpp"

namespace parley::core {

std::optional<rows> read_cached(const store& from, const load& x) {
  auto view = x.queries.size() <= limits::cached_read_queries ? from.cached_view() : nullptr;
  if (!view)
    return std::nullopt;
  rows result{x.token, ec::none, {}};
  size_t bytes = 0;
  for (auto& what : x.queries) {
    auto& found = result.results.emplace_back();
    if (bytes > limits::cached_read_bytes || !run_query(*view, what, found).ok())
      return std::nullopt;
    for (auto& row : found)
      bytes += weight_of_row(row.value.size_bytes());
  }
  return result;
}

} // namespace parley::core
