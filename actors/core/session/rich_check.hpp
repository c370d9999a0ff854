#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/wire.hpp"

// The limits of the fields of the feature `rich`.

namespace parley::core {

/// Checks what a file has besides its name, type, hash and preview.
complaint check_media(const wire::file& x);

/// Checks how many attachments there are and what stands beside them, but not the files.
complaint check_attachments(const wire::content& x);

complaint check_disappearing(uint32_t seconds);

/// Returns true if the content has a field that a node without the feature would drop.
bool is_rich(const wire::content& x);

} // namespace parley::core
