#pragma once

#include <string>
#include <vector>

namespace parley {

/// An option on which all nodes must agree, as a backup records it. It never holds a secret.
struct option_value {
  /// The value of a flag that is set, and of a key file that is given. DO NOT CHANGE.
  static constexpr const char* given = "yes";

  std::string name{};  ///< As on the command line.
  std::string value{}; ///< As on the command line. Empty: the option is not given.

  friend bool operator==(const option_value&, const option_value&) = default;
};

/// Empty in backups of releases before 0.6.0.
using option_values = std::vector<option_value>;

} // namespace parley
