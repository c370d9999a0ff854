#pragma once

#include "schema/ids.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

namespace parley::core {

/// The messages that have one word, newest first, as far as they were read.
struct posting_list {
  std::vector<seq_t> seqs;
  seq_t read_to = 0; ///< Of what is older nothing is known; 0: there is nothing.

  /// Nothing if it is not known.
  std::optional<bool> has(seq_t seq) const {
    if (seq < read_to)
      return std::nullopt;
    return std::binary_search(seqs.begin(), seqs.end(), seq, std::greater{});
  }

  /// What stands in either.
  void merge(const posting_list& other) {
    read_to = std::max(read_to, other.read_to);
    seqs.insert(seqs.end(), other.seqs.begin(), other.seqs.end());
    std::sort(seqs.begin(), seqs.end(), std::greater{});
    seqs.erase(std::unique(seqs.begin(), seqs.end()), seqs.end());
    std::erase_if(seqs, [this](seq_t x) { return x < read_to; });
  }
};

/// What stands in all of some lists.
struct common_postings {
  std::vector<seq_t> found;  ///< Newest first.
  std::vector<seq_t> likely; ///< Older ones, of which some list does not reach far enough to tell.
  seq_t read_to = 0;         ///< As in posting_list.
};

/// Goes by the list that reaches back farthest: of a rare word that is the whole past, however
/// often the other words were written since. At least one list.
inline common_postings in_all(const std::vector<posting_list>& lists) {
  auto farther = [](const posting_list& a, const posting_list& b) { return a.read_to < b.read_to; };
  auto& rarest = *std::min_element(lists.begin(), lists.end(), farther);
  common_postings result{{}, {}, rarest.read_to};
  for (auto seq : rarest.seqs) {
    auto lacks = [seq](const posting_list& x) { return x.has(seq) == false; };
    auto has = [seq](const posting_list& x) { return x.has(seq) == true; };
    if (std::all_of(lists.begin(), lists.end(), has))
      result.found.push_back(seq);
    else if (std::none_of(lists.begin(), lists.end(), lacks))
      result.likely.push_back(seq);
  }
  return result;
}

} // namespace parley::core
