#pragma once

#include "schema/fact.hpp"
#include "schema/record.hpp"

// Cases as moderators are shown them.

namespace parley::core {

/// One line of the queue. Its value names the case: CONVERSATION-SEQ.
fact summary_of(conversation_id id, seq_t seq, const record::report_case& x);

/// All of it but the evidence.
facts facts_of(conversation_id id, seq_t seq, const record::report_case& x);

fact fact_of(const record::evidence& x, const std::vector<record::message_secret>& secrets);

} // namespace parley::core
