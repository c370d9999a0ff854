#pragma once

#include "schema/limits.hpp"

#include <cstdint>

namespace parley {

/// New people whom an account that registered by itself may reach in a day; 0: any number.
struct stranger_rules {
  uint32_t at_first = limits::strangers_at_first; ///< For limits::new_account_for.
  uint32_t later = limits::strangers_later;
};

} // namespace parley
