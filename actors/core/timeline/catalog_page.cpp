#include "actors/core/timeline/catalog_page.hpp"

namespace parley::core {

catalog_page::catalog_page(shard_id shard, catalog::topic of, user_id after, size_t most)
    : queries{query::of_row(catalog::complete(shard)),
              query{catalog::entries_behind(shard, of, after), most}},
      scan_{of == catalog::topic::users || of == catalog::topic::services
              ? keys::accounts(shard, after)
              : keys::conversations(shard, same_bits<conversation_id>(after)),
            most} {
  // nop
}

void catalog_page::add(const std::vector<std::vector<row>>& found) {
  queries.clear();
  if (stage_ != stage::entries) {
    for (auto& one : found)
      rows.insert(rows.end(), one.begin(), one.end());
    if (stage_ == stage::scan)
      note_end(rows);
  } else if (found.front().empty()) {
    stage_ = stage::scan;
    queries.push_back(scan_);
  } else {
    stage_ = stage::named_rows;
    note_end(found.back());
    for (auto& entry : found.back())
      queries.push_back(query::of_row(catalog::row_of(entry.key)));
  }
}

void catalog_page::note_end(const std::vector<row>& page) {
  if (page.size() >= scan_.max_rows)
    next = keys::user_at_end(page.back().key.bytes());
}

} // namespace parley::core
