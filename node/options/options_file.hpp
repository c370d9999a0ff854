#pragma once

#include "schema/error.hpp"

#include <CLI/CLI.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace parley {

/// The file of options (`--config`) as its editor saved it: quotes and # as in TOML, and values
/// without quotes. CLI11 alone takes a # between quotes for a comment.
class options_file final : public CLI::ConfigBase {
public:
  /// `chosen` is the option of `app` that names the file.
  options_file(const CLI::App& app, const CLI::Option& chosen) : app_(app), chosen_(chosen) {
    // nop
  }

  /// Throws CLI::ConfigError, with file and line.
  std::vector<CLI::ConfigItem> from_config(std::istream& in) const override;

  /// FILE:LINE of an option; empty if the file does not have it.
  std::string place_of(const std::string& name) const;

  /// What is wrong, in the words of CLI11, with the place of the option that it names.
  std::string with_place(const std::string& wrong) const;

  /// The value of an option as earlier versions read it, and as it is; empty if there is none.
  struct readings {
    std::string before;
    std::string now;
  };

  readings value_of(const std::string& name) const;

private:
  /// A list that is there twice counts twice. Returns why another option cannot, or nothing.
  std::string add(CLI::ConfigItem item, size_t line) const;

  const CLI::App& app_;
  const CLI::Option& chosen_;
  mutable std::map<std::string, size_t> lines_; ///< By option.
  mutable std::string text_;
  mutable std::vector<CLI::ConfigItem> now_;
};

} // namespace parley
