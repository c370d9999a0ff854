#pragma once

#include "actors/core/mail/mail.hpp"
#include "persistence/store.hpp"

#include <optional>

namespace parley::core {

/// Returns the rows of a load if they are few and in memory. That costs less than waking `history`,
/// and never waits for the disk.
std::optional<rows> read_cached(const store& from, const load& x);

} // namespace parley::core
