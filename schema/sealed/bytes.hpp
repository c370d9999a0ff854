#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace parley::sealing {

/// Overwrites memory with zeros in a way that no compiler leaves out.
void wipe(void* memory, size_t size) noexcept;

template <class T>
struct wiping_allocator {
  using value_type = T;

  T* allocate(size_t n) {
    return std::allocator<T>{}.allocate(n);
  }

  void deallocate(T* memory, size_t n) noexcept {
    wipe(memory, n * sizeof(T));
    std::allocator<T>{}.deallocate(memory, n);
  }

  friend bool operator==(wiping_allocator, wiping_allocator) = default;
};

/// A string whose memory is wiped when it is freed. Sealing keeps public values in it too, so that
/// no secret can end up in the wrong type. Up to 15 bytes lie in the object itself and are not
/// wiped: no secret is that short, and none is put together byte by byte.
using bytes = std::basic_string<char, std::char_traits<char>, wiping_allocator<char>>;

using view = std::string_view;

inline bytes operator+(bytes front, view back) {
  front += back;
  return front;
}

} // namespace parley::sealing
