#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <toml++/toml.h>
#include <vector>

namespace parley::ctl::setup {

/// A table of a setup file, whose fields are read by name. Each error is a command_failed that
/// begins with FILE:LINE and quotes no secret. Views point into the document, which all of its
/// tables keep alive.
class table {
public:
  /// A text from a variable or a file.
  struct outside_text {
    std::string origin; ///< The variable or the file, for errors.
    std::string text;
  };

  static table read(const std::filesystem::path& file);

  /// Returns the last part of its name.
  std::string_view name() const noexcept {
    return name_;
  }

  bool has(std::string_view field) const;
  bool has_table(std::string_view field) const;

  // A missing field is empty or 0.
  std::string_view text(std::string_view field);
  std::vector<std::string_view> texts(std::string_view field);
  uint32_t number(std::string_view field);
  std::optional<bool> flag(std::string_view field);
  table inner(std::string_view field);

  /// Returns true if the field is the word `one`, and false if it is `other`.
  std::optional<bool> choice(std::string_view field, const std::string& one,
                             const std::string& other);

  /// Returns the tables [FIELD.NAME] in the order of the file.
  std::vector<table> named(std::string_view field);

  /// Returns the tables of a list.
  std::vector<table> list(std::string_view field);

  /// Reads { env = "NAME" } or { file = "PATH" }, without blanks at its ends. A path begins at the
  /// setup file. Returns nothing without the field, or if its source is missing and `may_lack`.
  std::optional<outside_text> outside(std::string_view field, bool may_lack);

  /// Throws if the table has a field that was not asked for.
  void end() const;

  /// Names the line of the field, or else that of the table.
  [[noreturn]] void refuse(const std::string& why, std::string_view field = {}) const;

  /// The same unless `why` is empty.
  void refuse_if(const std::string& why, std::string_view field = {}) const;

private:
  struct document;

  table(std::shared_ptr<const document> of, const toml::table& fields, std::string_view name);

  /// Returns null if the field is missing, and throws if it has another type.
  const toml::node* find(std::string_view field, toml::node_type type, const char* in_words);

  std::shared_ptr<const document> document_;
  const toml::table* fields_;
  std::string_view name_;
  std::set<std::string, std::less<>> asked_;
};

} // namespace parley::ctl::setup
