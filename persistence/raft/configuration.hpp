#pragma once

#include "schema/peer/raft_message.hpp"

#include <optional>
#include <string>

// The data of a configuration entry, in libraft's encoding without its padding.
// DO NOT CHANGE: it is on disk and on the wire.
//
//   configuration := 0x01 count:u64 server*       little-endian
//   server        := id:u64 address 0x00 role:u8  the address is the id in decimal

namespace parley::raft {

std::string encode_configuration(const configuration& x);

/// Nothing for damaged bytes. libraft's own decoder would read beyond their end.
std::optional<configuration> decode_configuration(std::string_view data);

/// False for a configuration entry that does not decode.
bool is_well_formed(const log_entry& x);

bool is_voter(const configuration& servers, node_id x);
size_t count_voters(const configuration& servers);

} // namespace parley::raft
