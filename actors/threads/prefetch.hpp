#pragma once

#include <cstddef>
#include <cstdint>

namespace parley {

/// Begins to load the bytes from `begin + offset` on into the cache. Of thousands of actors none is
/// there when it is needed. Its lines then come together, instead of one after the other.
inline void prefetch(const void* begin, size_t bytes, ptrdiff_t offset = 0) noexcept {
  constexpr uintptr_t line_bytes = 64;
  auto first = reinterpret_cast<uintptr_t>(begin) + static_cast<uintptr_t>(offset);
  for (auto at = first; at < first + bytes; at += line_bytes)
    __builtin_prefetch(reinterpret_cast<const void*>(at)); // NOLINT(performance-no-int-to-ptr)
}

} // namespace parley
