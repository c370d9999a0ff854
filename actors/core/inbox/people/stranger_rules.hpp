#pragma once

#include "schema/limits/safety.hpp"

#include <cstdint>

namespace parley {

/// How users reach people whom they do not know yet.
struct stranger_rules {
  // New people whom an account that registered by itself may reach in a day; 0: any number.
  uint32_t at_first = limits::strangers_at_first; ///< For limits::new_account_for.
  uint32_t later = limits::strangers_later;

  bool confine = false;   ///< All users are confined.
  bool directory = false; ///< Users may list themselves in the public directory, and search it.
};

} // namespace parley
