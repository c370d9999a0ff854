#pragma once

#include <concepts>
#include <memory>
#include <type_traits>
#include <utility>

namespace parley {

/// An immutable value on the heap. A variant is as large as its largest alternative, so one that is
/// large and rare is boxed.
template <class T>
class boxed {
public:
  boxed() : boxed(T{}) {
    // nop
  }

  template <class From>
    requires(!std::same_as<std::remove_cvref_t<From>, boxed> && std::constructible_from<T, From>)
  boxed(From&& x) // NOLINT(bugprone-forwarding-reference-overload)
      : value_(std::make_shared<const T>(std::forward<From>(x))) {
    // nop
  }

  const T& operator*() const noexcept {
    return *value_;
  }

  const T* operator->() const noexcept {
    return value_.get();
  }

private:
  std::shared_ptr<const T> value_;
};

} // namespace parley
