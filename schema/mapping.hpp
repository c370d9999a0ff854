#pragma once

#include "schema/capnp_frame.hpp"
#include "schema/keys.hpp"
#include "schema/one_of.hpp"

#include <algorithm>
#include <array>
#include <bitset>
#include <chrono>
#include <concepts>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

// Copies values between Cap'n Proto and plain C++. This file knows single values and containers.
// For structs it calls `get_fields` and `put_fields`, which schema/generator prints into the
// namespace of their .capnp file. Functions written by hand stand in that namespace too.
//
// Every `get` returns false if the plain value cannot hold what was read: a member of a union that
// this build does not know, or a value that breaks a rule.

namespace parley::mapping {

template <class T, template <class...> class Template>
inline constexpr bool is_a = false;

template <template <class...> class Template, class... Arguments>
inline constexpr bool is_a<Template<Arguments...>, Template> = true;

/// A std::optional or a std::shared_ptr.
template <class T>
concept nullable = is_a<T, std::optional> || is_a<T, std::shared_ptr>;

template <class T>
concept number = std::is_arithmetic_v<T> || std::is_enum_v<T>;

template <class T>
concept blob = std::same_as<T, capnp::Text::Reader> || std::same_as<T, capnp::Data::Reader>
               || std::same_as<T, capnp::Text::Builder> || std::same_as<T, capnp::Data::Builder>;

// -- numbers ----------------------------------------------------------------------------------

template <class To, class From>
To scalar(const From& x) {
  if constexpr (number<From>)
    return static_cast<To>(x);
  else if constexpr (is_a<From, std::chrono::duration>)
    return x.count();
  else if constexpr (requires { x.to_ullong(); })
    return x.to_ullong();
  else
    return static_cast<To>(x.value);
}

template <class From, class To>
void get_scalar(From in, To& x) {
  if constexpr (requires { x.value; })
    x.value = in;
  else
    x = static_cast<To>(in);
}

// -- texts and bytes --------------------------------------------------------------------------

inline bool get_bytes(std::string_view in, std::string_view& x) {
  x = in;
  return true;
}

inline bool get_bytes(std::string_view in, std::string& x) {
  x = in;
  return true;
}

inline bool get_bytes(std::string_view in, key& x) {
  x = key::from(in);
  return true;
}

inline bool get_bytes(std::string_view in, frame& x) {
  x = frame{in};
  return in.size() % frame::word == 0;
}

template <size_t Size>
bool get_bytes(std::string_view in, std::array<char, Size>& x) {
  in.copy(x.data(), Size);
  return in.size() == Size;
}

template <class T>
std::string_view bytes_of(const T& x) {
  if constexpr (requires { x.bytes(); })
    return x.bytes();
  else
    return {x.data(), x.size()};
}

// -- any value --------------------------------------------------------------------------------

/// Returns the length of a text, of bytes or of a list.
template <class T>
capnp::uint size_of(const T& x) {
  if constexpr (nullable<T>)
    return size_of(*x);
  else if constexpr (requires { x.bytes(); })
    return count_of(x.bytes());
  else
    return count_of(x);
}

template <class T>
bool is_empty(const T& x) {
  if constexpr (requires { x.empty(); })
    return x.empty();
  else if constexpr (requires { static_cast<bool>(x); })
    return !x;
  else
    return x == T{};
}

template <class Reader, class T>
bool get(Reader in, T& x) {
  if constexpr (is_a<T, std::optional>) {
    // Clang rejects emplace() for a nested struct that its enclosing struct holds in an optional.
    return mapping::get(in, x.emplace(typename T::value_type{}));
  } else if constexpr (is_a<T, std::shared_ptr>) {
    auto made = std::make_shared<std::remove_const_t<typename T::element_type>>();
    auto is_valid = mapping::get(in, *made);
    x = std::move(made);
    return is_valid;
  } else if constexpr (number<Reader>) {
    get_scalar(in, x);
    return true;
  } else if constexpr (blob<Reader>) {
    return get_bytes(view(in), x);
  } else if constexpr (is_a<T, wide_id>) {
    x = {in.getHigh(), in.getLow()};
    return true;
  } else if constexpr (requires { in.size(); }) {
    x.reserve(x.size() + in.size());
    for (auto element : in)
      if (!mapping::get(element, x.emplace_back()))
        return false;
    return true;
  } else {
    return get_fields(in, x);
  }
}

/// Reads a list, and leaves out the elements that are not valid.
template <class Reader, class T>
bool get_valid(Reader in, std::vector<T>& xs) {
  for (auto element : in)
    if (!mapping::get(element, xs.emplace_back()))
      xs.pop_back();
  return true;
}

/// `out` has the size that size_of() gives for `x`, if it has one.
template <class Builder, class T>
void put(Builder out, const T& x) {
  if constexpr (nullable<T>) {
    mapping::put(out, *x);
  } else if constexpr (blob<Builder>) {
    bytes_of(x).copy(reinterpret_cast<char*>(out.begin()), out.size());
  } else if constexpr (is_a<T, wide_id>) {
    out.setHigh(x.high);
    out.setLow(x.low);
  } else if constexpr (requires { out.size(); }) {
    for (capnp::uint i = 0; i < out.size(); ++i)
      if constexpr (number<decltype(out[i])>)
        out.set(i, scalar<decltype(out[i])>(x[i]));
      else if constexpr (requires { out[i].size(); })
        mapping::put(out.init(i, size_of(x[i])), x[i]);
      else
        mapping::put(out[i], x[i]);
  } else {
    put_fields(out, x);
  }
}

// -- fields that a request may omit -----------------------------------------------------------

using name_list = capnp::List<capnp::Text>::Reader;

template <number T>
bool is_given(T value, std::string_view name, name_list cleared) {
  for (auto x : cleared)
    if (view(x) == name)
      return true;
  return value != T{};
}

inline bool has_only(name_list cleared, std::initializer_list<std::string_view> known) {
  for (auto x : cleared)
    if (!std::ranges::contains(known, view(x)))
      return false;
  return true;
}

template <number T>
bool is_cleared(const std::optional<T>& x) {
  return x == T{};
}

template <class Builder>
void put_cleared(Builder out, std::initializer_list<std::pair<std::string_view, bool>> fields) {
  std::vector<std::string_view> names;
  for (auto [name, is_cleared] : fields)
    if (is_cleared)
      names.push_back(name);
  if (!names.empty())
    mapping::put(out.initClear(count_of(names)), names);
}

// -- unions -----------------------------------------------------------------------------------

template <class T, class Variant, size_t Index = 0>
consteval size_t find_alternative() {
  if constexpr (std::same_as<T, std::variant_alternative_t<Index, Variant>>)
    return Index;
  else
    return find_alternative<T, Variant, Index + 1>();
}

template <class T, class Variant>
inline constexpr size_t index_of = find_alternative<T, Variant>();

/// The caller has checked the index. A large variant is a one_of, which compiles faster.
template <size_t Index, class Variant>
const auto& alternative(const Variant& x) {
  if constexpr (is_a<Variant, one_of>)
    return x.template unchecked_get<Index>();
  else
    return *std::get_if<Index>(&x);
}

/// Stands for a member of a union that this build does not know.
template <class Unknown, class Variant, class Which>
void set_unknown(Variant& x, Which which) {
  auto& unknown = x.template emplace<Unknown>();
  if constexpr (requires { unknown.which; })
    unknown.which = static_cast<uint16_t>(which);
}

// -- whole messages ---------------------------------------------------------------------------

template <class Root, class T>
frame encode(const T& x) {
  return build<Root>([&x](auto out) { mapping::put(out, x); });
}

/// Returns nothing if the bytes are malformed. Views point into `bytes`.
template <class Root, class T>
std::optional<T> decode(std::string_view bytes) {
  return with_root<Root>(bytes, [](auto in) {
    std::optional<T> result{std::in_place};
    if (!mapping::get(in, *result))
      result.reset();
    return result;
  });
}

} // namespace parley::mapping

/// Defines `encode` for the struct `plain`, and the function `name`, which decodes it.
#define PARLEY_CODEC(plain, Root, name) \
  frame encode(const plain& x) { \
    return mapping::encode<Root>(x); \
  } \
  std::optional<plain> name(std::string_view bytes) { \
    return mapping::decode<Root, plain>(bytes); \
  }
