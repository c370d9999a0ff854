#pragma once

#include "schema/ids.hpp"
#include "schema/one_of.hpp"

#include <chrono>
#include <concepts>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace parley {

/// What an actor says of itself to an operator: a name, a value, and more facts
/// below it. So whoever shows it need not know what there is to know, and an
/// older tool shows what a newer node says. Scripts look for the names, which are
/// words of a-z and dashes. DO NOT CHANGE THEM.
struct fact {
  struct bytes {
    uint64_t count = 0;
  };

  /// A moment by the wall clock.
  struct moment {
    time_us at = 0;
  };

  /// The facts below are alike; of so many there are, not all may be shown.
  struct list {
    uint64_t count = 0;
  };

  using value_type = one_of<std::variant<std::monostate, std::string, int64_t, double, bool, bytes,
                                         std::chrono::microseconds, moment, list>>;

  fact() = default;

  explicit fact(std::string_view name, std::vector<fact> facts = {})
      : name(name), facts(std::move(facts)) {
    // nop
  }

  template <class T>
    requires(!std::same_as<T, std::vector<fact>>)
  fact(std::string_view name, T value, std::vector<fact> facts = {})
      : name(name), value(in_words(std::move(value))), facts(std::move(facts)) {
    // nop
  }

  std::string name;
  value_type value;
  std::vector<fact> facts;

private:
  template <class T>
  static value_type in_words(T x) {
    if constexpr (std::integral<T> && !std::same_as<T, bool>)
      return static_cast<int64_t>(x);
    else if constexpr (std::convertible_to<T, std::string_view>)
      return std::string{std::string_view{x}};
    else
      return x;
  }
};

extern template struct one_of<fact::value_type::variant>;

using facts = std::vector<fact>;

} // namespace parley
