#pragma once

#include <nlohmann/json.hpp>

#include <cstdint>
#include <string_view>
#include <variant>
#include <vector>

// A tape is parsed JSON in one array: each object or list is followed by all values inside it.
// Filling a tape that has been used before allocates nothing.

namespace parley::wire {

/// One value on a tape. Its texts belong to the parser or to the tree that the tape was made from.
struct json_token {
  struct object {};
  struct list {};

  explicit json_token(std::string_view name) : name(name) {
    // nop
  }

  /// Walks the members of an object, or the items of a list.
  struct iterator {
    const json_token* at;

    const json_token& operator*() const noexcept {
      return *at;
    }

    void operator++() noexcept {
      at += at->size;
    }

    bool operator==(const iterator&) const = default;
  };

  std::string_view name; ///< No two members of an object have the same name.

  /// Only negative numbers are int64_t.
  std::variant<std::nullptr_t, bool, uint64_t, int64_t, double, std::string_view, object, list>
    value;

  size_t size = 1; ///< The number of its tokens, with this one.

  template <class T>
  const T* as() const noexcept {
    return std::get_if<T>(&value);
  }

  template <class T>
  bool is() const noexcept {
    return std::holds_alternative<T>(value);
  }

  template <class T>
  bool equals(T x) const noexcept {
    return is<T>() && *as<T>() == x;
  }

  iterator begin() const noexcept {
    return {this + 1};
  }

  iterator end() const noexcept {
    return {this + size};
  }

  /// Returns null if there is no such member, or if its value is null.
  const json_token* member(std::string_view wanted) const noexcept {
    for (auto& x : *this)
      if (x.name == wanted)
        return x.is<std::nullptr_t>() ? nullptr : &x;
    return nullptr;
  }

  nlohmann::json tree() const;
};

using json_tape = std::vector<json_token>;

/// The result points into `x`.
json_tape tape_of(const nlohmann::json& x);

} // namespace parley::wire
