#pragma once

#include "schema/peer/shard_read.hpp"
#include "schema/rows/catalog.hpp"

#include <vector>

namespace parley::core {

/// Returns the version in the result of a read of catalog::complete(), or 0.
inline uint64_t catalog_version(const std::vector<row>& mark) {
  auto stored =
    mark.empty() ? std::nullopt : record::decode<record::counter>(mark.front().value.bytes());
  return stored ? stored->value : 0;
}

/// Reads one page of a shard's accounts or conversations that have a topic, in the order of their
/// ids. It scans all of them while the catalog is incomplete, so the caller must filter the rows.
class catalog_page {
public:
  catalog_page(shard_id shard, catalog::topic of, user_id after, size_t most);

  /// Takes the results of `queries`.
  void add(const std::vector<std::vector<row>>& found);

  std::vector<query> queries; ///< To read next. It is empty when the page is complete.
  std::vector<row> rows;
  user_id next; ///< The next page begins behind this id. It is 0 at the end of the shard.

private:
  enum class stage : uint8_t { entries, named_rows, scan };

  void note_end(const std::vector<row>& page);

  query scan_;
  stage stage_ = stage::entries;
};

} // namespace parley::core
