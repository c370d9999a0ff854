#pragma once

#include "actors/core/telemetry/line_rates.hpp"
#include "schema/limits/operators.hpp"
#include "schema/text/logfmt.hpp"

#include <spdlog/fmt/fmt.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <string_view>
#include <type_traits>
#include <utility>

// What the node says, for whoever runs it: lines of logfmt, `event=name key=value ...`.
//
//   log::warn("event=peer-lost node={}", other);
//
// Strings are put in quotes and escaped where they have to be, so a format never has
// quotes around {}. docs/reference/log-events.md has all events.

namespace parley::log {

using level = spdlog::level::level_enum;

/// What an operator may ask for; each holds those behind it.
inline constexpr std::array<std::pair<std::string_view, level>, 5> levels{{
  {"debug", level::debug},
  {"info", level::info},
  {"warn", level::warn},
  {"error", level::err},
  {"off", level::off},
}};

/// What is written, at least. The logger knows too, but each message asks.
inline std::atomic<level> least = level::info;

/// How much is written: one of `levels`.
inline std::string_view level_now() {
  auto at = std::find_if(levels.begin(), levels.end(), [](auto& x) { return x.second >= least; });
  return at->first;
}

/// From now on so much is written. False if there is no such level.
inline bool set_level(std::string_view name) {
  auto at = std::find_if(levels.begin(), levels.end(), [name](auto& x) { return x.first == name; });
  if (at == levels.end())
    return false;
  spdlog::default_logger_raw()->set_level(at->second);
  least = at->second;
  return true;
}

/// How many lines of each event this second has seen. node/log/log.cpp begins the next one.
inline core::line_rates seconds;

/// Whether such lines are written. Ask before anything is made for a line alone.
inline bool is_on(level x) {
  return x >= least.load(std::memory_order_relaxed);
}

/// A string among the values of a line.
struct word {
  std::string_view text;
};

/// What stands in a line for a value: a number, `true` or `false`, a word.
template <class T>
auto shown(const T& x) {
  static_assert(!std::is_same_v<T, char>, "a character cannot be escaped: make it a string");
  if constexpr (std::is_arithmetic_v<T>)
    return x;
  else
    return word{x};
}

/// The words of a line, checked when they are compiled: they begin with an event, and
/// there is a value for each {}.
template <class... Values>
struct line {
  template <size_t N>
  consteval line(const char (&text)[N]) : words(text), event(event_in({text, N - 1})) {
    // nop
  }

  static constexpr std::string_view event_in(std::string_view text) {
    constexpr std::string_view begin = "event=";
    if (!text.starts_with(begin))
      throw "a line begins with event=";
    return text.substr(begin.size(), text.find(' ') - begin.size());
  }

  fmt::format_string<decltype(shown(std::declval<Values>()))...> words;
  std::string_view event;
};

template <class... Values>
void say(level how, const line<std::type_identity_t<Values>...>& what, const Values&... values) {
  auto most = how < level::info ? limits::debug_lines_of_event : limits::log_lines_of_event;
  if (!is_on(how) || !seconds.take(what.event, most))
    return;
  spdlog::default_logger_raw()->log(how, fmt::format(what.words, shown(values)...));
}

template <class... Values>
void debug(line<std::type_identity_t<Values>...> what, const Values&... values) {
  say(level::debug, what, values...);
}

template <class... Values>
void info(line<std::type_identity_t<Values>...> what, const Values&... values) {
  say(level::info, what, values...);
}

template <class... Values>
void warn(line<std::type_identity_t<Values>...> what, const Values&... values) {
  say(level::warn, what, values...);
}

template <class... Values>
void error(line<std::type_identity_t<Values>...> what, const Values&... values) {
  say(level::err, what, values...);
}

} // namespace parley::log

template <>
struct fmt::formatter<parley::log::word> : fmt::formatter<fmt::string_view> {
  template <class Context>
  auto format(const parley::log::word& x, Context& out) const {
    using plain = fmt::formatter<fmt::string_view>;
    if (parley::logfmt::is_plain(x.text))
      return plain::format({x.text.data(), x.text.size()}, out);
    return plain::format(parley::logfmt::quoted(x.text), out);
  }
};
