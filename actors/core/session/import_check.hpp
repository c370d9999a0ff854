#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/wire.hpp"

namespace parley::core {

/// The part of check_request() for a batch of an import. Each record has the limits of the request
/// that would have made it.
complaint check_import(const wire::import_batch& x);

} // namespace parley::core
