#pragma once

#include <memory>

namespace parley {

/// A value that takes only a pointer's memory until its first access through a non-const path.
template <class T>
class on_demand {
public:
  T& operator*() {
    if (!value_)
      value_ = std::make_unique<T>();
    return *value_;
  }

  const T& operator*() const {
    static const T initial{};
    return value_ ? *value_ : initial;
  }

  T* operator->() {
    return &**this;
  }

  const T* operator->() const {
    return &**this;
  }

private:
  std::unique_ptr<T> value_;
};

} // namespace parley
