// capnp/blob.h 0.9 needs these operators. Since GCC 13 and Clang 16, the compiler no longer derives
// them from the members of StringPtr (P2468R2).
#pragma once

#include_next <kj/string.h>

namespace kj {

inline bool operator==(const char* x, const StringPtr& y) {
  return StringPtr{x} == y;
}

inline bool operator!=(const char* x, const StringPtr& y) {
  return StringPtr{x} != y;
}

} // namespace kj
