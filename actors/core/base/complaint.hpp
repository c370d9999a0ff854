#pragma once

#include "schema/error.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace parley::core {

/// What is wrong with a request: why it is refused, and which limit it is over.
struct complaint {
  complaint(ec code) : code(code) {
    // nop
  }

  complaint(ec code, std::string text) : code(code), text(std::move(text)) {
    // nop
  }

  ec code;
  std::string text{}; ///< Empty: that of the code.

  friend bool operator==(const complaint& x, ec y) noexcept {
    return x.code == y;
  }
};

/// Returns the first of several complaints, if there is one.
inline complaint first_of(std::initializer_list<complaint> all) {
  for (auto& x : all)
    if (x != ec::none)
      return x;
  return ec::none;
}

inline complaint over(uint64_t limit, std::string_view what) {
  return {ec::too_large, "at most " + std::to_string(limit) + " " + std::string{what}};
}

} // namespace parley::core
