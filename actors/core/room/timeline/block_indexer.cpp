#include "actors/core/room/timeline/block_indexer.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

/// The lists are deleted last and together, so after a crash the same bitmaps are written again.
bool block_indexer::step() {
  auto& from = room_.conversation->terms_from;
  if (!lists_) {
    if (reads_.hold_up() || !log_.is_settled())
      return false;
    end_ = term_rows::block_begin(room_.head + 1);
    reads_.load({{term_rows::lists(room_.id, from, end_)}},
                [this](const rows& found) { lists_ = found.results[0]; });
    return false;
  }
  put_bitmaps(*lists_);
  for (auto& list : *lists_)
    log_.rows().erase(list.key);
  from = end_;
  if (!lists_->empty()) // Otherwise the stored value only widens scans.
    log_.put_conversation();
  lists_.reset();
  log_.flush();
  return true;
}

void block_indexer::put_bitmaps(const std::vector<row>& lists) {
  std::vector<std::pair<uint64_t, seq_t>> postings;
  for (auto& list : lists)
    if (auto seq = term_rows::seq_of(list); room_.keeps(seq))
      for (auto term : term_rows::terms_in(list))
        postings.emplace_back(term, seq);
  std::ranges::sort(postings);
  for (auto at = postings.begin(); at != postings.end();) {
    auto [term, seq] = *at;
    uint64_t bits = 0;
    for (std::pair end{term, term_rows::block_end(seq)}; at != postings.end() && *at < end; ++at)
      bits |= term_rows::bit_of(at->second);
    log_.rows().put(term_rows::bitmap_key(room_.id, term, term_rows::newest_in(bits, seq)),
                    record::encode(record::counter{bits}));
    log_.flush_if_complete();
  }
}

} // namespace parley::core
