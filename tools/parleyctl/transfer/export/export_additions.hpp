#pragma once

#include "tools/parleyctl/transfer/export/export_line.hpp"
#include "tools/parleyctl/transfer/node_session.hpp"

#include <map>

// The fields of a message's line that the feature `additions` brings.

namespace parley::ctl::transfer {

/// Puts all of them but `apart` and `ballots`.
void put_additions(export_line& out, const wire::revised& now);

/// Exported users, with their names in lines.
using voter_names = std::map<user_id, const std::string*>;

/// Returns the options that these users have chosen in a poll, by their names in lines.
std::map<std::string, std::vector<uint64_t>> ballots_of(node_session& node, conversation_id id,
                                                        seq_t poll, const voter_names& voters);

} // namespace parley::ctl::transfer
