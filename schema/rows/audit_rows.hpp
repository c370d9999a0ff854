#pragma once

#include "schema/record.hpp"
#include "schema/rows/effect.hpp"

#include <string_view>

// The audit trail (docs/decisions/0121-the-audit-trail.md). A record is a row in the shard of the
// change that it describes, so both are in one append. A tenant's record has a second row under the
// tenant's tag, so that its pages read nothing of other tenants.

namespace parley::audit_rows {

/// The end of a record's key is its id: the time, and a number for its writer.
inline constexpr size_t id_bytes = 16;

/// `writer` is the id of a room, an inbox or a keeper, whose records must differ in their times.
void put(user_id writer, const record::audit& x, effect& to);

/// Erases both rows of a record, given its key among those of all tenants.
void erase(const key& at, std::string_view tenant, effect& to);

std::string_view id_of(const key& x) noexcept;

/// Returns a shard's records from `since` on and before `until`. An empty tenant stands for all.
key_range between(shard_id shard, std::string_view tenant, time_us since, time_us until);

/// Leaves out the records up to the one with this id.
key_range behind(key_range all, std::string_view id);

} // namespace parley::audit_rows
