#pragma once

#include "persistence/objects/object_store.hpp"

#include <cstdint>
#include <optional>

// Consensus through an object store that has no compare-and-swap: rounds of commit-adopt (Gafni,
// 1998). It needs only that a listing shows every completed write. Votes are empty objects.
// DO NOT CHANGE their names; ROUND and VALUE have 16 hexadecimal digits:
//
//   PREFIXROUND.pVALUE   a writer proposes the value
//   PREFIXROUND.cVALUE   a writer saw no other proposal in this round
//   PREFIXROUND.xVALUE   a writer saw another proposal

namespace parley {

/// Proposes `value`, and replaces it by the one that all callers with this prefix get, now and
/// later. After an error the proposal may still win.
status agree(object_store& in, const std::string& prefix, uint64_t& value);

/// Returns the value that a vote names, or nothing if `name` is no vote.
std::optional<uint64_t> value_of_vote(std::string_view name);

/// Parses exactly 16 hexadecimal digits.
std::optional<uint64_t> parse_hex_number(std::string_view digits);

} // namespace parley
