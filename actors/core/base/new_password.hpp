#pragma once

#include "schema/error.hpp"
#include "schema/limits/logins.hpp"

#include <string_view>

namespace parley::core {

/// Whether a new password is long enough, and no longer than what we hash.
inline ec check_new_password(std::string_view x) noexcept {
  auto fits = x.size() >= limits::password_bytes_min && x.size() <= limits::password_bytes_max;
  return fits ? ec::none : ec::bad_password;
}

} // namespace parley::core
