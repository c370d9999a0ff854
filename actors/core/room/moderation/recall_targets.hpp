#pragma once

#include "actors/core/mail/mail.hpp"

#include <vector>

namespace parley::core {

/// What to recall for the records that an operator or a case names.
struct recall_targets {
  std::vector<seq_t> seqs; ///< For an edit its message: a recall of the edit would do nothing.
  bool has_event = false;  ///< One whose words stand elsewhere too, as a title does.
};

/// A query for each of them.
std::vector<query> named_records(conversation_id in, const std::vector<seq_t>& seqs);

/// `found` is what named_records() asked for.
recall_targets targets_of(const std::vector<seq_t>& seqs, const rows& found);

} // namespace parley::core
