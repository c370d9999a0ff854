#pragma once

#include <openssl/err.h>

#include <memory>
#include <string>
#include <string_view>

// Helpers for the two users of OpenSSL in this folder.

namespace parley::core {

/// A private key or a coordinate of the curve P-256.
inline constexpr int p256_bytes = 32;

template <auto Free>
struct freed_by {
  template <class T>
  void operator()(T* x) const noexcept {
    Free(x);
  }
};

template <class T, auto Free>
using owned = std::unique_ptr<T, freed_by<Free>>;

/// OpenSSL keeps errors by thread, where TLS would take them for its own.
struct errors_cleared {
  ~errors_cleared() {
    ERR_clear_error();
  }
};

inline const unsigned char* bytes_of(std::string_view x) noexcept {
  return reinterpret_cast<const unsigned char*>(x.data());
}

inline unsigned char* bytes_in(std::string& x) noexcept {
  return reinterpret_cast<unsigned char*>(x.data());
}

} // namespace parley::core
