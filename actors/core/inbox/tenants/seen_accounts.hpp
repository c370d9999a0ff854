#pragma once

#include "actors/core/inbox/inbox_io.hpp"

#include <functional>
#include <optional>
#include <vector>

// A user of no tenant who was added to a room of a tenant is its guest. The guest and the tenant's
// users see each other's profiles and public keys, and nothing else.

namespace parley::core {

/// Returns the entry that lets `asker` see an account of another tenant, if there can be one.
std::optional<key> guest_entry_between(const origin& asker, user_id user, const record::account& x);

/// Like inbox_io::load_elsewhere, but the accounts that `asker` does not see are not found.
void read_seen(inbox_io& io, const origin& asker, std::vector<query> queries, bool latest,
               std::function<void(const rows&)> then, bool partial = false);

} // namespace parley::core
