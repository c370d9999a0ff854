#pragma once

#include "actors/core/writer/writer_io.hpp"

// The rows of the word lists of a tenant, a room type or the app. policy/policy_view.hpp reads
// them.

namespace parley::core {

/// Replaces a list. `version` must differ from all that this owner's lists have had.
void put_word_list(user_id owner, wire::word_action action, std::string_view lines,
                   uint64_t version, effect& change);

void answer_word_list(writer_io& io, const waiting_request& x, user_id owner,
                      wire::word_action action);

} // namespace parley::core
