#pragma once

#include "schema/ids.hpp"

#include <cstdint>
#include <string>

namespace parley {

/// Selects a page of the audit trail. The fields are those of wire::list_audit_records.
struct audit_filter {
  std::string tenant{}; ///< Empty: all.
  time_us since = 0;
  time_us until = 0; ///< 0: there is no end.
  std::string page{};
  uint32_t limit = 0;
  user_id user{}; ///< 0: any target.
};

} // namespace parley
