#pragma once

#include <cstddef>
#include <exception>
#include <new>
#include <type_traits>
#include <utility>
#include <variant>

namespace parley {

/// A std::variant that is constructed, copied and destroyed by code in one source alone.
///
/// std::variant nests one union in the next, so the compiler writes n functions to reach the n-th
/// alternative, and writes them again in each source. With dozens of alternatives that is a third
/// of a source's time. A header names the type, and its source compiles it:
///
///   using reply = one_of<std::variant<done, error>>;
///   extern template struct parley::one_of<reply::variant>;
///
///   template struct parley::one_of<reply::variant>;
///
/// std::get_if and std::visit work on it. The member `visit` compiles faster than std::visit.
template <class Variant>
struct one_of;

template <class... Ts>
struct one_of<std::variant<Ts...>> : std::variant<Ts...> {
  using variant = std::variant<Ts...>;

  /// The place of T among the alternatives, or their number if it is none of them.
  template <class T>
  static constexpr size_t index_of = [] {
    constexpr bool is_it[] = {__is_same(T, Ts)..., true}; // std::is_same_v is a template each.
    size_t index = 0;
    while (!is_it[index])
      ++index;
    return index;
  }();

  one_of();
  one_of(const one_of& x);
  one_of(one_of&& x) noexcept;
  one_of& operator=(const one_of& x);
  one_of& operator=(one_of&& x) noexcept;
  ~one_of();

  template <class T>
    requires(index_of<T> < sizeof...(Ts))
  one_of(T&& x) noexcept : one_of(moved_value{index_of<T>, &x}) { // NOLINT(bugprone-forwarding-*)
    // nop
  }

  template <class T>
    requires(index_of<T> < sizeof...(Ts))
  one_of(const T& x) : one_of(T(x)) {
    // nop
  }

  /// Converts as std::variant does, and at its cost to the compiler.
  template <class T, class Plain = std::remove_cvref_t<T>>
    requires(index_of<Plain> == sizeof...(Ts)
             && !std::is_base_of_v<one_of, Plain> && std::is_convertible_v<T, variant>)
  one_of(T&& x) : variant(std::forward<T>(x)) { // NOLINT(bugprone-forwarding-reference-overload)
    // nop
  }

  template <class T, class... Arguments>
  explicit one_of(std::in_place_type_t<T>, Arguments&&... xs)
      : one_of(T(std::forward<Arguments>(xs)...)) {
    // nop
  }

  template <size_t Index, class... Arguments>
  explicit one_of(std::in_place_index_t<Index> which, Arguments&&... xs)
      : variant(which, std::forward<Arguments>(xs)...) {
    // nop
  }

  /// Hides std::variant's `emplace`, which inlines the destructors of all alternatives.
  template <class T, class... Arguments>
  T& emplace(Arguments&&... xs) {
    auto x = T(std::forward<Arguments>(xs)...);
    replace({index_of<T>, &x});
    return *std::launder(static_cast<T*>(value()));
  }

  template <size_t Index>
  auto& emplace() {
    return emplace<std::variant_alternative_t<Index, variant>>();
  }

  /// The caller has checked index().
  template <size_t Index>
  const auto& unchecked_get() const noexcept {
    return *std::launder(static_cast<const std::variant_alternative_t<Index, variant>*>(value()));
  }

  /// Calls `f` with the value. It must return the same type for all alternatives.
  template <class F>
  decltype(auto) visit(F&& f) {
    return dispatch<F, Ts...>(f);
  }

  template <class F>
  decltype(auto) visit(F&& f) const {
    return dispatch<F, const Ts...>(f);
  }

private:
  struct moved_value {
    size_t index;
    void* value;
  };

  explicit one_of(moved_value x) noexcept;

  /// Overwrites a variant that owns nothing: a new one, or one that was destroyed.
  void begin_with(moved_value x) noexcept;

  /// `x` must not be a part of the present value.
  void replace(moved_value x) noexcept;

  /// Every alternative lies at the start of the variant. `hold` checks that.
  void* value() const noexcept {
    return const_cast<variant*>(static_cast<const variant*>(this));
  }

  template <class Result, class F, class T>
  static Result call(F& f, void* x) {
    return f(*std::launder(static_cast<T*>(x)));
  }

  template <class F, class First, class... Rest>
  decltype(auto) dispatch(F& f) const {
    using result = decltype(f(std::declval<First&>()));
    static constexpr result (*calls[])(F&, void*) = {call<result, F, First>,
                                                     call<result, F, Rest>...};
    return calls[this->index()](f, value());
  }

  template <class T>
  static void hold(variant* empty, void* x) noexcept {
    ::new (empty)
      variant{std::in_place_index<index_of<T>>, std::move(*std::launder(static_cast<T*>(x)))};
    if (static_cast<void*>(std::get_if<index_of<T>>(empty)) != empty)
      std::terminate();
  }
};

template <class... Ts>
one_of<std::variant<Ts...>>::one_of() = default;

template <class... Ts>
one_of<std::variant<Ts...>>::~one_of() = default;

template <class... Ts>
void one_of<std::variant<Ts...>>::begin_with(moved_value x) noexcept {
  static constexpr void (*holds[])(variant*, void*) noexcept = {hold<Ts>...};
  holds[x.index](this, x.value);
}

template <class... Ts>
void one_of<std::variant<Ts...>>::replace(moved_value x) noexcept {
  this->~variant();
  begin_with(x);
}

template <class... Ts>
one_of<std::variant<Ts...>>::one_of(moved_value x) noexcept {
  begin_with(x);
}

template <class... Ts>
one_of<std::variant<Ts...>>::one_of(one_of&& x) noexcept
    : one_of(moved_value{x.index(), x.value()}) {
  // nop
}

template <class... Ts>
one_of<std::variant<Ts...>>::one_of(const one_of& x)
    : one_of(x.visit([](const auto& y) { return one_of{y}; })) {
  // nop
}

template <class... Ts>
auto one_of<std::variant<Ts...>>::operator=(one_of&& x) noexcept -> one_of& {
  one_of taken{std::move(x)}; // It may be this one, or a part of it.
  replace({taken.index(), taken.value()});
  return *this;
}

template <class... Ts>
auto one_of<std::variant<Ts...>>::operator=(const one_of& x) -> one_of& {
  return *this = one_of{x};
}

} // namespace parley

template <class Variant>
struct std::variant_size<parley::one_of<Variant>> : std::variant_size<Variant> {};

template <size_t I, class Variant>
struct std::variant_alternative<I, parley::one_of<Variant>> : std::variant_alternative<I, Variant> {
};
