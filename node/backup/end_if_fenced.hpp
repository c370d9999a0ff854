#pragma once

#include "actors/end_process.hpp"
#include "schema/error.hpp"

namespace parley {

/// Ends the process if a check of a target or a bucket has found its fence.
inline void end_if_fenced(const status& x) {
  if (x.code == ec::revoked)
    end_process("event=fenced text={}", x.text);
}

} // namespace parley
