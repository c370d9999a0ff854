#pragma once

#include "schema/limits/delivery.hpp"
#include "schema/record.hpp"

#include <vector>

namespace parley::core {

/// Records that a message has changed in this revision, in place of its earlier entry.
inline void add_revision(record::recent_revisions& all, seq_t seq, uint64_t revision) {
  std::erase_if(all.entries, [seq](auto& x) { return x.seq == seq; });
  all.entries.push_back({seq, revision});
  if (all.entries.size() <= limits::revisions_named)
    return;
  all.complete_after = all.entries.front().revision;
  all.entries.erase(all.entries.begin());
}

/// Appends the messages that have changed after a revision. Returns false if some are missing.
inline bool revised_after(const record::recent_revisions& all, uint64_t revision,
                          std::vector<seq_t>& out) {
  for (auto& x : all.entries)
    if (x.revision > revision)
      out.push_back(x.seq);
  return !all.entries.empty() && revision >= all.complete_after;
}

} // namespace parley::core
