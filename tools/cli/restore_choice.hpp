#pragma once

#include <CLI/CLI.hpp>

#include <string>

namespace parley::cli {

/// Adds the option that says what a restore is. `Choice` has the values `copy` and `takeover`.
template <class Choice>
CLI::Option* add_restore_choice(CLI::App& to, const std::string& name, Choice& out) {
  auto take = [&out](const std::string& word) {
    out = word == "copy" ? Choice::copy : Choice::takeover;
  };
  return to
    .add_option_function<std::string>(
      name, take,
      "A copy runs alongside the original deployment without changing it; a takeover replaces "
      "the original and fences it (stops it from writing)")
    ->check(CLI::IsMember({"copy", "takeover"}));
}

/// Adds the options `before` and `moment`, whose names begin with `prefix`. `read_moment` parses a
/// time, and returns what is wrong with it.
template <class Time, class Reader>
void add_restore_moments(CLI::App& to, const std::string& prefix, Time& before, Time& moment,
                         Reader read_moment) {
  auto add = [&to, read_moment](const std::string& name, Time& out, const std::string& help) {
    auto read = [name, &out, read_moment](const std::string& text) {
      if (auto wrong = read_moment(text, out); !wrong.empty())
        throw CLI::ValidationError{name, wrong};
    };
    return to.add_option_function<std::string>(name, read, help)->type_name("TIME");
  };
  auto newest =
    add(prefix + "before", before,
        "Uses the newest backup or recovery point before this time, such as 2026-12-29T06:00Z");
  add(prefix + "moment", moment,
      "Point-in-time recovery: uses exactly this second of a continuous backup, or reports the "
      "nearest one available")
    ->excludes(newest);
}

} // namespace parley::cli
